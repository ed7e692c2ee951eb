// Fits a conclusion onto one screen of a terminal.

#include <algorithm>

#include "flatline/base/layout.hpp"
#include "flatline/base/words.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/summary_lead.hpp"
#include "report/text/table_fitting.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kSummaryLines = 20, kSummaryWidth = 80;
constexpr std::size_t kFewSettings = 6;
constexpr std::size_t kUsualRows = 4;  // the choice, its two neighbours, and today's setting

std::string summary_lines(const std::string& text, std::size_t width) {
  std::string out;
  for (const std::string& line : lines_within(printable(text), width)) out += line + "\n";
  return out;
}

// Makes one paragraph of all that stands below the table. Only the last remark can have a command.
ConclusionWords run_together(ConclusionWords words) {
  Remark all;
  for (const std::vector<Remark>* remarks : {&words.grounds, &words.doubts}) {
    for (const Remark& remark : *remarks) {
      all.text += (all.text.empty() ? "" : " ") + remark.text;
      all.command = remark.command;
    }
  }
  words.grounds.clear();
  words.doubts.assign(all.text.empty() ? 0 : 1, all);
  return words;
}

std::string table_text(const PageTable& table, std::size_t width) {
  if (table.rows.empty()) return "";
  return fitted_table(on_single_lines(table, width), TableKind::summary, width);
}

std::string laid_out(const ConclusionWords& words, const PageTable& rows, std::size_t width) {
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
  std::string table = table_text(rows, width);
  if (!rows.note.empty()) table += summary_lines(rows.note, width);
  return out + (table.empty() ? "" : "\n" + table) + (below.empty() ? "" : "\n" + below);
}

std::size_t count_lines(const std::string& text) {
  return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

// The rows of contenders and conditions are never left out. Many of them make the screen longer.
std::size_t lines_allowed(const PageTable& least, std::size_t width) {
  constexpr std::size_t kUsualTable = 2 + kUsualRows;
  const std::size_t lines = count_lines(table_text(least, width));
  return kSummaryLines + lines - std::min(lines, kUsualTable);
}

std::string question_of(const Source& source) {
  constexpr std::size_t kLongest = 300;
  std::string out;
  for (const auto& [lead, text] :
       {std::pair("The question: ", source.why), std::pair("Expected: ", source.expect)}) {
    if (!text.empty())
      out.append(out.empty() ? "" : " ")
          .append(lead)
          .append(layout::shortened(printable(text), kLongest));
  }
  return out;
}

bool drop_remark(ConclusionWords& words, Priority priority) {
  std::vector order{&words.grounds, &words.answer, &words.doubts};
  if (priority == Priority::important) order = {&words.doubts, &words.grounds, &words.answer};
  for (std::vector<Remark>* remarks : order) {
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

std::string summary_lead(const Conclusion& conclusion, std::size_t width) {
  const ConclusionWords words = words_of(conclusion);
  std::string out = summary_lines(words.headline + ".", width);
  for (const Remark& remark : words.answer) {
    if (remark.priority != Priority::essential) break;
    out += summary_lines(remark.text, width);
  }
  return out;
}

std::string summary_text(const Conclusion& conclusion, std::size_t width) {
  ConclusionWords words = words_of(conclusion);
  const Source& source = conclusion.input.source;
  if (!source.complete)
    words.answer.push_back(
        {Priority::essential, "These results are incomplete: rows are missing."});
  // A replay and a product bring texts that no user wrote.
  const std::string question =
      source.replayed || conclusion.asked.survives ? "" : question_of(source);
  if (!question.empty()) words.grounds.push_back({Priority::important, question});
  words.grounds.push_back({Priority::useful, (source.name.empty() ? "" : source.name + ": ") +
                                                 joined(words.facts, ", ") + "."});
  while (drop_remark(words, Priority::page_only)) {
  }
  const PageTable least = short_table(conclusion, kFewSettings, 0);
  const std::size_t rivals = conclusion.grid.detectors.size() - 1;
  PageTable table = short_table(conclusion, kFewSettings,
                                conclusion.asked.preferred ? kUsualRows + rivals : SIZE_MAX);
  std::size_t rows = table.rows.size();
  const auto drop_row = [&](std::size_t keep) {
    if (rows <= keep) return false;
    table = short_table(conclusion, kFewSettings, --rows);
    return true;
  };
  const std::size_t wide = std::max(width, kSummaryWidth), allowed = lines_allowed(least, wide);
  const auto fits = [&](const ConclusionWords& some) {
    return count_lines(laid_out(some, table, wide)) <= allowed;
  };
  while (!fits(words) && drop_row(std::max(kUsualRows, least.rows.size() + 1))) {
  }
  if (!fits(words) || conclusion.asked.preferred) words.grounds.pop_back();  // The size of the run.
  while (!fits(run_together(words)) &&
         (drop_remark(words, Priority::useful) || (rivals > 0 && drop_row(kUsualRows - 1)) ||
          drop_remark(words, Priority::important) || drop_row(0))) {
  }
  return laid_out(fits(words) ? words : run_together(words), table, width);
}

}  // namespace flatline::report
