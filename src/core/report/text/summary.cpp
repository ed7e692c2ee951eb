// Fits a conclusion onto one screen of a terminal.

#include <algorithm>

#include "flatline/base/layout.hpp"
#include "flatline/base/words.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/table_fitting.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kSummaryLines = 20, kSummaryWidth = 80;
constexpr std::size_t kUsualRows = 5, kRowsBesideDoubts = 3;

std::string summary_lines(const std::string& text, std::size_t width) {
  std::string out;
  for (const std::string& line : lines_within(printable(text), width)) out += line + "\n";
  return out;
}

std::string laid_out(const ConclusionWords& words, std::size_t width) {
  std::string out = summary_lines(words.headline + ".", width), below;
  for (const Remark& remark : words.answer) out += summary_lines(remark.text, width);
  for (const Remark& remark : words.grounds) below += summary_lines(remark.text, width);
  for (const Remark& remark : words.doubts) {
    const std::string line = remark.text + (remark.command.empty() ? "" : " " + remark.command);
    if (remark.command.empty() || layout::width_of(line) <= width) {
      below += summary_lines(line, width);
    } else {
      below +=
          summary_lines(remark.text, width) + layout::command(printable(remark.command), width, 2);
    }
  }
  const std::string table =
      words.table.rows.empty() ? "" : fitted_table(words.table, TableKind::summary, width);
  return out + (table.empty() ? "" : "\n" + table) + (below.empty() ? "" : "\n" + below);
}

// Drops the row that is furthest from the marked row. In a table of conditions, drops a row from
// the middle. Returns false if at most `keep` rows are left.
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
  update_condition_heading(conclusion, table);
  return true;
}

bool drop_remark(ConclusionWords& words, Priority priority) {
  for (std::vector<Remark>* remarks : {&words.grounds, &words.answer, &words.doubts}) {
    const auto last = std::find_if(remarks->rbegin(), remarks->rend(), [&](const Remark& remark) {
      return remark.priority == priority;
    });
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
    words.answer.push_back(
        {Priority::essential, "These results are incomplete: rows are missing."});
  words.grounds.push_back({Priority::useful, (source.name.empty() ? "" : source.name + ": ") +
                                                 joined(words.facts, ", ") + "."});
  while (drop_remark(words, Priority::page_only)) {
  }
  const auto fits = [&] {
    const std::string text = laid_out(words, std::max(width, kSummaryWidth));
    return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')) <= kSummaryLines;
  };
  const std::size_t usual_rows = words.doubts.empty() ? kUsualRows : kRowsBesideDoubts;
  while (!fits() &&
         (drop_row(conclusion, words.table, usual_rows) || drop_remark(words, Priority::useful) ||
          drop_row(conclusion, words.table, 0) || drop_remark(words, Priority::important))) {
  }
  return laid_out(words, width);
}

}  // namespace flatline::report
