#include "report/text/review_note.hpp"

#include <algorithm>

#include "base/printable.hpp"
#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "report/charts/curves.hpp"
#include "report/charts/lost_time_chart.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/markdown_text.hpp"
#include "report/text/scope_words.hpp"

namespace flatline::report {
namespace {

std::string note_paragraph(const std::string& text) {
  return text.empty() ? "" : "\n" + markdown_paragraph(text) + "\n";
}

std::string note_table(const Conclusion& c) {
  ChartPage page;
  PageTable& table = page.tables.emplace_back(short_table(c, 0));
  if (table.rows.empty()) return "";
  table.is_early = true;
  for (std::string& column : table.columns) std::replace(column.begin(), column.end(), '\n', ' ');
  if (table.columns.front().empty()) table.columns.front() = "setting";
  return "\n" + markdown(page);
}

}  // namespace

std::string current_sentence(const Conclusion& c) {
  const std::optional<Current> current = current_figures(c, c.grid);
  if (!current || !has_table(c) || (c.chosen() && c.chosen()->cell == current->worst->cell))
    return "";
  const MeasuredSetting& own = *current->worst;
  std::string out = "Current: " + current->name + ".";
  if (own.always_suspects) return out + " It suspects healthy nodes too often.";
  const std::string of_time = scope_lead(c.grid, own.time), of_rate = scope_lead(c.grid, own.rate);
  out += " " + capitalised(of_time + "it ") + time_words(c.grid, time_cell(c, own)) +
         (of_rate == of_time ? ", and " : ". " + capitalised(of_rate + "it ")) + "makes a " +
         alarm_word(c.grid) + " " + rate_phrase(c.grid.period, own.rate) + ".";
  if (const std::string miss = unseen_miss_sentence(c, own); !miss.empty()) return out + " " + miss;
  if (c.asked.limits.empty()) return out;
  const Verdict standing = verdict_in(c, own);
  return out + (standing == Verdict::met      ? " That meets your limits."
                : standing == Verdict::missed ? " That misses your limits."
                                              : " That is not proved to meet your limits.");
}

std::string commands_of(const Conclusion& c) {
  std::string out;
  for (const std::string* command : {&c.input.source.command, &c.input.source.report_command}) {
    if (!command->empty()) out += printable(*command) + "\n";
  }
  return out;
}

std::string review_note(const Conclusion& c, const std::vector<std::string>& simulated,
                        const std::string& chart) {
  const ConclusionWords words = words_of(c);
  const std::string& name = c.input.source.name;
  std::string out = "# Failure detection" + (name.empty() ? "" : ": " + markdown_words(name)) +
                    "\n\n**" + markdown_words(words.headline) + ".**\n";
  Sentences answer = words.answer;
  answer.add(words.room.text());
  answer.add(words.figures.text());
  out += note_paragraph(answer.text()) + note_paragraph(current_sentence(c)) + note_table(c) +
         note_paragraph(words.cautions.text()) + note_paragraph(words.step);
  out += "\n## Assumptions\n";
  for (const std::string& line : simulated) out += note_paragraph(line);
  const char* const basis =
      c.input.source.replayed
          ? "Nothing was simulated: the detectors judged recorded heartbeats. The senders count as "
            "up, so each suspicion is a false alarm. The figures"
      : simulated.empty() ? "The figures"
                          : "The figures are only as true as these assumptions. They";
  out += note_paragraph(basis + (" rest on " + joined(words.facts, ", ")) +
                        ". Ranges in brackets are 95 % intervals.");
  if (const std::string commands = commands_of(c); !commands.empty())
    out += "\n## To repeat this\n\n" + markdown_code(commands);
  // No links: a relative one leads nowhere in a pull request, a ticket or a chat.
  return out + "\nIn the results folder, " +
         (chart.empty() ? "" : markdown_inline_code(chart) + " is the chart to attach. ") +
         markdown_inline_code(kPageFile) +
         (chart.empty() ? " has the charts, " : " has more charts, ") +
         markdown_inline_code(c.input.source.rows_file) + " all settings, and `scenario.json` " +
         (c.input.source.replayed ? "names the recording" : "the whole scenario") + ".\n";
}

}  // namespace flatline::report
