// A page without its charts: for a terminal, and as Markdown for a pull request.

#include <algorithm>

#include "columns.hpp"
#include "flatline/base/check.hpp"
#include "flatline/base/layout.hpp"
#include "flatline/report/page_of_charts.hpp"
#include "markdown_text.hpp"
#include "narrow_table.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kIndent = 2;
constexpr std::string_view kDetail = "  ";  // begins a sentence that belongs to the one before

std::vector<Column> columns_of(const PageTable& table) {
  std::vector<Column> columns;
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    Column column{printable(table.columns[i]), false, {}};
    for (const std::vector<std::string>& row : table.rows) {
      FLATLINE_CHECK(row.size() == table.columns.size(), "each row has a cell for each column");
      column.values.push_back(printable(row[i]));
    }
    column.right = i > 0 && are_numbers(column.values);
    columns.push_back(std::move(column));
  }
  return columns;
}

std::string plain_table(const PageTable& table, std::size_t indent, std::size_t width) {
  const std::string margin(indent, ' ');
  std::string lead;
  for (const std::string& sentence : table.lead) lead += layout::paragraph(sentence, width, margin);
  if (!lead.empty()) lead += "\n";
  // At the edge stands a list: names and what they mean need no heading.
  const bool is_list = indent == 0 && table.columns.size() == 2;
  return (table.heading.empty() ? "" : layout::paragraph(table.heading, width) + "\n") + lead +
         narrow_table(columns_of(table), !is_list, indent, width) +
         layout::paragraph(table.note, width, margin);
}

std::string markdown_rows(const std::vector<Column>& columns) {
  const Layout table(TableStyle::markdown);
  std::string out = table.heading(columns);
  for (std::size_t r = 0; r < columns.front().values.size(); ++r) out += table.row(columns, r);
  return out;
}

std::string markdown_table(const PageTable& table) {
  std::string lead;
  for (const std::string& sentence : table.lead) lead += markdown_paragraph(sentence) + "\n\n";
  return (table.heading.empty() ? "" : "### " + markdown_words(table.heading) + "\n\n") + lead +
         markdown_rows(columns_of(table)) +
         (table.note.empty() ? "" : "\n" + markdown_paragraph(table.note) + "\n");
}

// Lines to copy are not wrapped.
std::string indented(const std::string& text) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    out += std::string(kIndent, ' ') + text.substr(at, end - at) + "\n";
    at = end + 1;
  }
  return out;
}

std::string_view word_of(Verdict verdict) {
  if (verdict == Verdict::neutral) return "-";
  return verdict == Verdict::good ? "ok" : "FAILS";
}

}  // namespace

std::string wrapped(const std::string& text, std::size_t indent) {
  return layout::paragraph(text, layout::kUsualWidth, std::string(indent, ' '));
}

std::string plain_text(const ChartPage& page) {
  return plain_text(page, layout::kUsualWidth);
}

std::string plain_text(const ChartPage& page, std::size_t width) {
  std::string out;
  for (const std::string& sentence : page.summary) {
    const bool is_detail = sentence.starts_with(kDetail);
    out += layout::paragraph(sentence, width, is_detail ? kDetail : "");
  }
  if (!page.checks.empty()) out += out.empty() ? "" : "\n";
  for (const Check& check : page.checks) {
    const std::string mark(word_of(check.verdict));
    out += layout::paragraph(check.what + ": " + check.found, width,
                             mark + std::string(7 - mark.size(), ' '));
  }
  for (const CodeBlock& block : page.paste) {
    out += "\n" + layout::paragraph(block.heading + ":", width) + "\n" +
           (block.is_exact ? block.text : indented(block.text));
  }
  // A table that is all there is stands at the edge.
  const bool is_list = out.empty() && page.tables.size() == 1 && page.tables[0].heading.empty();
  for (const PageTable& table : page.tables) {
    if (!table.is_aside)
      out += (out.empty() ? "" : "\n") + plain_table(table, is_list ? 0 : kIndent, width);
  }
  return out;
}

std::string markdown(const ChartPage& page) {
  std::string out = page.title.empty() ? "" : "## " + markdown_words(page.title) + "\n";
  bool in_list = false;
  for (const std::string& sentence : page.summary) {
    const bool is_detail = sentence.starts_with(kDetail);
    out += is_detail ? (in_list ? "- " : "\n- ") + markdown_paragraph(sentence) + "\n"
                     : (out.empty() ? "" : "\n") + markdown_paragraph(sentence) + "\n";
    in_list = is_detail;
  }
  if (!page.checks.empty()) out += out.empty() ? "" : "\n";
  for (const Check& check : page.checks)
    out += "- **" + std::string(word_of(check.verdict)) + "** " +
           markdown_words(check.what + ": " + check.found) + "\n";
  for (const CodeBlock& block : page.paste)
    out += "\n" + markdown_paragraph(block.heading) + ":\n\n" + markdown_code(block.text);
  for (const PageTable& table : page.tables) {
    if (!table.is_aside) out += (out.empty() ? "" : "\n") + markdown_table(table);
  }
  return out;
}

}  // namespace flatline::report
