// A conclusion for one screen of a terminal.

#include <algorithm>
#include <cmath>

#include "columns.hpp"
#include "conclusion_words.hpp"
#include "flatline/base/layout.hpp"
#include "flatline/base/words.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kSummaryLines = 20, kSummaryWidth = 80;
constexpr std::size_t kUsualRows = 5, kNarrowestName = 20;

// A word of a user's that is longer than a line goes on in the next.
std::vector<std::string> lines_within(const std::string& text, std::size_t width) {
  std::vector<std::string> out;
  for (const std::string& line : layout::lines_of(text, width)) {
    out.emplace_back();
    for (const char c : line) {
      const bool begins_character = (static_cast<unsigned char>(c) & 0xc0) != 0x80;
      if (begins_character && width_of(out.back()) >= width) out.emplace_back();
      out.back() += c;
    }
  }
  return out;
}

// A name breaks after a colon or comma, so that each value stays beside its word.
std::vector<std::string> name_lines(const std::string& name, std::size_t width) {
  std::vector<std::string> out;
  for (std::size_t at = 0; at < name.size();) {
    const std::size_t end =
        std::min({name.find(", ", at), name.find(": ", at), name.size() - 1}) + 1;
    const std::string part = name.substr(at, end - at);
    if (!out.empty() && width_of(out.back()) + 1 + width_of(part) <= width) {
      out.back() += " " + part;
    } else {
      for (std::string& line : lines_within(part, width)) out.push_back(std::move(line));
    }
    at = end + 1;
  }
  if (out.empty()) out.emplace_back();
  return out;
}

// Names that are too long for their column go on in the next line. Where even that does not fit,
// the columns after the rates are left out.
std::string summary_table(const PageTable& table, std::size_t width) {
  if (table.rows.empty()) return "";
  std::vector<Column> columns;
  std::size_t taken = 2;
  constexpr std::size_t kNeeded = 3;
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    const std::string& heading = table.columns[i];
    const std::size_t first_line = std::min(heading.find('\n'), heading.size());
    std::size_t widest =
        std::max(first_line, heading.size() - std::min(heading.size(), first_line + 1));
    for (const auto& row : table.rows) widest = std::max(widest, width_of(row[i]));
    if (i >= kNeeded && taken + widest + 2 + kNarrowestName > width) break;
    if (i > 0) taken += widest + 2;
    columns.push_back({heading, i > 0, {}});
  }
  const std::size_t room =
      std::max<std::size_t>(width - std::min(width, taken), kNarrowestName / 2);
  std::string heading;
  for (const std::string& line : lines_within(columns[0].heading, room))
    heading += (heading.empty() ? "  " : "\n  ") + line;
  columns[0].heading = heading;
  for (std::size_t r = 0; r < table.rows.size(); ++r) {
    const bool is_marked = std::count(table.marked.begin(), table.marked.end(), r) > 0;
    const std::vector<std::string> lines = name_lines(printable(table.rows[r][0]), room);
    for (std::size_t l = 0; l < lines.size(); ++l) {
      columns[0].values.push_back((is_marked && l == 0 ? "> " : "  ") + lines[l]);
      for (std::size_t i = 1; i < columns.size(); ++i)
        columns[i].values.push_back(l + 1 == lines.size() ? table.rows[r][i] : "");
    }
  }
  Layout aligned;
  aligned.fit(columns);
  std::string out = aligned.heading(columns);
  for (std::size_t r = 0; r < columns[0].values.size(); ++r) out += aligned.row(columns, r);
  return out;
}

std::string summary_lines(const std::string& text, std::size_t width) {
  std::string out;
  for (const std::string& line : lines_within(printable(text), width)) out += line + "\n";
  return out;
}

std::string laid_out(const ConclusionWords& words, std::size_t width) {
  std::string out = summary_lines(words.headline + ".", width), below;
  for (const Remark& remark : words.answer) out += summary_lines(remark.text, width);
  for (const Remark& remark : words.grounds) below += summary_lines(remark.text, width);
  const std::string table = summary_table(words.table, width);
  return out + (table.empty() ? "" : "\n" + table) + (below.empty() ? "" : "\n" + below);
}

// Drops the row that is furthest from the marked one. Of conditions, drops one from the middle.
bool drop_row(const Conclusion& conclusion, PageTable& table, std::size_t keep) {
  if (table.rows.size() <= keep) return false;
  std::size_t row = (table.rows.size() + table.marked.size()) / 2;
  if (!conclusion.by_condition.empty() && table.rows.size() <= table.marked.size() + 1) {
    table.rows.clear();
    return true;
  }
  if (conclusion.by_condition.empty() && !table.marked.empty()) {
    std::size_t& marked = table.marked.front();
    row = 2 * marked >= table.rows.size() - 1 ? 0 : table.rows.size() - 1;
    if (row < marked) --marked;
  }
  table.rows.erase(table.rows.begin() + static_cast<std::ptrdiff_t>(row));
  head_conditions(conclusion, table);
  return true;
}

bool drop_remark(ConclusionWords& words, Weight weight) {
  for (std::vector<Remark>* remarks : {&words.grounds, &words.answer}) {
    const auto last = std::find_if(remarks->rbegin(), remarks->rend(),
                                   [&](const Remark& remark) { return remark.weight == weight; });
    if (last == remarks->rend()) continue;
    remarks->erase(std::next(last).base());
    return true;
  }
  return false;
}

}  // namespace

std::string summary_text(const Conclusion& conclusion, std::size_t width) {
  ConclusionWords words = words_of(conclusion);
  const Source& source = conclusion.input.source;
  if (!source.complete)
    words.answer.push_back({Weight::essential, "These results are incomplete: rows are missing."});
  words.grounds.push_back({Weight::useful, (source.name.empty() ? "" : source.name + ": ") +
                                               joined(words.facts, ", ") + "."});
  while (drop_remark(words, Weight::page_only)) {
  }
  const auto fits = [&] {
    const std::string text = laid_out(words, std::max(width, kSummaryWidth));
    return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')) <= kSummaryLines;
  };
  while (!fits() &&
         (drop_row(conclusion, words.table, kUsualRows) || drop_remark(words, Weight::useful) ||
          drop_row(conclusion, words.table, 0) || drop_remark(words, Weight::important))) {
  }
  return laid_out(words, width);
}

}  // namespace flatline::report
