// A page without its charts: for a terminal, and as Markdown for a pull request.

#include <algorithm>

#include "base/layout.hpp"
#include "base/words.hpp"
#include "report/html/page_of_charts.hpp"
#include "report/html/page_parts.hpp"
#include "report/text/columns.hpp"
#include "report/text/markdown_text.hpp"
#include "report/text/table_fitting.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kIndent = 2;
constexpr std::string_view kDetail = "  ";  // begins a sentence that belongs to the one before

std::string plain_table(const PageTable& table, TableKind kind, std::size_t width) {
  const std::string margin(kind == TableKind::at_edge ? 0 : kIndent, ' ');
  std::string lead;
  for (const std::string& sentence : table.lead) lead += layout::paragraph(sentence, width, margin);
  if (!lead.empty()) lead += "\n";
  return (table.heading.empty() ? "" : layout::paragraph(table.heading, width) + "\n") + lead +
         fitted_table(table, kind, width) + layout::paragraph(table.note, width, margin);
}

// The table that belongs to an answer spends no blank lines.
std::string plain_answer_table(const PageTable& table, std::size_t width) {
  const std::string margin(kIndent, ' ');
  std::string out = layout::paragraph(table.heading, width);
  for (const std::string& sentence : table.lead) out += layout::paragraph(sentence, width);
  out += fitted_table(table, TableKind::answer, width);
  return out + layout::paragraph(table.note, width, margin);
}

std::string markdown_rows(const PageTable& table) {
  const std::vector<Column> columns = columns_with_group(table);
  const Layout rows(TableStyle::markdown);
  std::string out = rows.heading(columns);
  for (std::size_t r = 0; r < table.rows.size(); ++r)
    out += table.is_early && is_marked(table, r) ? bold_row(columns, r) : rows.row(columns, r);
  return out;
}

std::string markdown_table(const PageTable& table) {
  std::string lead;
  for (const std::string& sentence : table.lead) lead += markdown_paragraph(sentence) + "\n\n";
  return (table.heading.empty() ? "" : "### " + markdown_words(table.heading) + "\n\n") + lead +
         markdown_rows(table) +
         (table.note.empty() ? "" : "\n" + markdown_paragraph(table.note) + "\n");
}

// Links to the sections of a long reference page, each by the key in its heading if it has one.
std::string markdown_contents(const ChartPage& page) {
  constexpr std::size_t kFewestTables = 30;
  if (page.kind != "flatline explain" || page.tables.size() < kFewestTables) return "";
  std::string out;
  for (const PageTable& table : page.tables) {
    if (table.heading.empty() || table.is_aside) continue;
    std::string anchor, name = table.heading;
    for (const char c : lower_case(name)) {
      if (c == ' ' || c == '-') anchor += '-';
      if (c == '_' || is_digit(c) || (c >= 'a' && c <= 'z')) anchor += c;
    }
    const bool has_key = std::count(name.begin(), name.end(), '`') == 2;
    name = has_key ? name.substr(name.find('`')) : name.substr(0, name.find(':'));
    out +=
        (out.empty() ? "On this page:\n[" : ",\n[") + markdown_words(name) + "](#" + anchor + ")";
  }
  return out + ".\n";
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

// A command that is wider than the screen continues before an option, as a shell reads it.
std::string folded(const std::string& command, std::size_t width) {
  std::vector<std::string> parts{""};
  bool is_quoted = false;
  for (std::size_t i = 0; i < command.size(); ++i) {
    if (!is_quoted && command.compare(i, 3, " --") == 0) parts.emplace_back();
    const bool is_escaped = !is_quoted && i > 0 && command[i - 1] == '\\';
    is_quoted = is_quoted != ((command[i] == '\'' || command[i] == '"') && !is_escaped);
    parts.back() += command[i];
  }
  std::string out, line = std::string(kIndent, ' ') + parts.front();
  for (std::size_t p = 1; p < parts.size(); ++p) {
    if (width_of(line + parts[p]) + (p + 1 < parts.size() ? 2 : 0) > width) {
      out += line + " \\\n";
      line.assign(2 * kIndent - 1, ' ');
    }
    line += parts[p];
  }
  return out + line + "\n";
}

std::string plain_closing(const std::string& sentence, std::size_t width) {
  const auto [words, command] = words_and_command(sentence);
  std::string out = layout::paragraph(words, width);
  if (command.empty()) return out;
  const std::size_t needed = kIndent + width_of(command);
  if (!out.empty() && width_of(layout::lines_of(words, width).back()) + needed <= width)
    out.pop_back();
  return out + folded(command, width);
}

std::string markdown_closing(const std::string& sentence) {
  const auto [words, command] = words_and_command(sentence);
  return markdown_paragraph(words) + (words.empty() || command.empty() ? "" : " ") +
         (command.empty() ? "" : markdown_inline_code(command)) + "\n";
}

// One blank line stands between two parts.
void add_block(std::string& out, const std::string& part) {
  if (!part.empty()) out += (out.empty() ? "" : "\n") + part;
}

std::string_view word_of(Tone verdict) {
  if (verdict == Tone::neutral) return "-";
  return verdict == Tone::good ? "ok" : "FALSE";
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
  // A table that is all there is stands at the edge.
  const bool is_list = out.empty() && page.paste.empty() && page.tables.size() == 1 &&
                       page.tables[0].heading.empty();
  const TableKind kind = is_list ? TableKind::at_edge : TableKind::indented;
  const auto add_tables = [&](bool early) {
    for (const PageTable& table : page.tables) {
      if (table.is_aside || table.is_early != early) continue;
      const bool is_answer =
          early && !(page.closing.empty() && table.marked.empty() && table.group.empty());
      add_block(out,
                is_answer ? plain_answer_table(table, width) : plain_table(table, kind, width));
    }
  };
  add_tables(true);
  for (const CodeBlock& block : page.paste) {
    add_block(out, layout::paragraph(block.heading + ":", width) +
                       (page.closing.empty() ? "\n" : "") +
                       (block.is_exact ? block.text : indented(block.text)));
  }
  add_tables(false);
  std::string closing;
  for (const std::string& sentence : page.closing) closing += plain_closing(sentence, width);
  add_block(out, closing);
  return out;
}

std::string plain_details(const ChartPage& page, std::size_t width) {
  std::string out;
  for (const TextSection& section : page.sections) {
    out += "\n" + layout::paragraph(section.heading, width);
    for (const std::string& text : section.paragraphs)
      out += layout::paragraph(text, width, kDetail);
  }
  for (const PageTable& table : page.tables) {
    if (!table.is_aside) continue;
    out += "\n" + (table.group.empty() ? plain_table(table, TableKind::indented, width)
                                       : plain_answer_table(table, width));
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
  const auto add_tables = [&](bool early) {
    for (const PageTable& table : page.tables) {
      if (!table.is_aside && table.is_early == early) add_block(out, markdown_table(table));
    }
  };
  add_tables(true);
  for (const CodeBlock& block : page.paste)
    add_block(out, markdown_paragraph(block.heading) + ":\n\n" + markdown_code(block.text));
  add_block(out, markdown_contents(page));
  add_tables(false);
  for (const std::string& sentence : page.closing) add_block(out, markdown_closing(sentence));
  return out;
}

std::string markdown_details(const ChartPage& page) {
  std::string out;
  for (const TextSection& section : page.sections) {
    if (!section.heading.empty()) out += "\n### " + markdown_words(section.heading) + "\n";
    for (const std::string& text : section.paragraphs)
      out += "\n" + markdown_paragraph(text) + "\n";
  }
  for (const PageTable& table : page.tables) {
    if (table.is_aside) out += "\n" + markdown_table(table);
  }
  return out;
}

}  // namespace flatline::report
