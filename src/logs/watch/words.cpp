// Words the reports of `flatline watch` for the terminal.

#include <algorithm>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "report/html/page_of_charts.hpp"
#include "report/text/text.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/target_words.hpp"
#include "trace/time/instants.hpp"
#include "watch/reports.hpp"

namespace flatline::study {
namespace {

// A name from a log must not send control characters to the terminal.
std::string harmless(std::string text) {
  std::replace_if(
      text.begin(), text.end(), [](char c) { return (c >= 0 && c < ' ') || c == '\x7f'; }, '?');
  return text;
}

std::string silence_text(const WatchSummary& summary) {
  const Scoreboard::Sender& sender = *summary.most_silent;
  return "longest silence was " + readable_time(sender.longest_silence.seconds()) +
         (sender.name.empty() ? "" : ", on " + harmless(sender.name));
}

std::string promise_text(const Scoreboard& board, const WatchSummary& summary) {
  if (!summary.best) return "";
  std::string wanted;
  for (const scenario::Target& target : board.targets())
    wanted.append(wanted.empty() ? "" : " and ")
        .append(target.is_rate() ? "a false alarm at most " : "a crash detected within ")
        .append(limit_text(target));
  return name_of(board.candidates(), *summary.best) +
         " has been quiet for long enough to promise " + wanted +
         (board.times_off() > 0 && !board.counts_common()
              ? ", if the senders were not really silent while the log was off."
              : ".");
}

std::string silent_text(const Scoreboard& board, const WatchSummary& summary) {
  const Scoreboard::Sender& first = *summary.silent_now.front();
  const std::size_t others = summary.silent_now.size() - 1;
  return "Silent now: " + harmless(first.name) + " for " + rough_duration(board.silent_for(first)) +
         (others > 0 ? ", and " + std::to_string(others) + " more" : "") +
         ". A silence counts once its sender is back.";
}

std::string outlook_of(const WatchSummary& summary, const WatchSummary::Row& row) {
  if (row.can_promise) return "yes";
  if (!row.is_fast_enough) return "too slow";
  if (!summary.has_limit && row.wait_s) return "fast enough";
  return row.still_s > 0 ? "after " + long_time(row.still_s) + " without an alarm" : "not yet";
}

report::PageTable table_of(const Scoreboard& board, const WatchSummary& summary) {
  report::PageTable table;
  table.columns = {"setting", "waits", "false alarms", "per sender per month"};
  if (!board.targets().empty()) table.columns.emplace_back("can promise");
  for (std::size_t i = 0; i < summary.rows.size(); ++i) {
    const WatchSummary::Row& row = summary.rows[i];
    table.rows.push_back(
        {name_of(board.candidates(), i), row.wait_s ? readable_time(*row.wait_s) : "-",
         readable_count(static_cast<double>(row.alarms)),
         row.most_monthly ? "at most " + report::rounded_up(*row.most_monthly) : "-"});
    if (!board.targets().empty()) table.rows.back().push_back(outlook_of(summary, row));
  }
  return table;
}

}  // namespace

std::string off_text(const Scoreboard& board) {
  return "The log was off " +
         (board.times_off() == 1 ? "once" : std::to_string(board.times_off()) + " times") +
         ", for " + rough_duration(board.time_off()) +
         (board.counts_common()
              ? ", or all senders were silent at once. The false alarms leave that time out, but "
                "upper bounds and promises count it (see --off-after)."
              : "; that time is left out (see --off-after).");
}

std::string time_in_log(const Scoreboard& board, const WatchContext& context, LocalInstant at) {
  // A time beyond twenty years counts from 1970, because no machine has been up for so long.
  constexpr std::int64_t kTwentyYearsNs = 630'000'000 * std::int64_t{1'000'000'000};
  if (board.first().ns + context.since_1970 > kTwentyYearsNs)
    return trace::in_utc(at.ns + context.since_1970);
  return "+" + format_number((at - board.first()).seconds()) + "s";
}

std::string name_of(const WatchedCandidates& candidates, std::size_t row) {
  const WatchedCandidate& one = candidates.rows[row];
  const bool are_alike = candidates.rows.front().detector == candidates.rows.back().detector;
  std::string out = are_alike && !one.settings.empty() ? "" : one.detector;
  for (const auto& [name, value] : one.settings)
    out.append(out.empty() ? "" : " ").append(name).append("=").append(value);
  return out;
}

std::string watch_table(const Scoreboard& board, const WatchContext& context, std::size_t width) {
  const WatchSummary summary = summary_of(board);
  const std::string began = time_in_log(board, context, board.first());
  report::ChartPage page;
  std::vector<std::string>& sentences = page.summary;
  sentences.push_back(report::plural(static_cast<std::uint64_t>(summary.arrived), "heartbeat") +
                      " of " + report::plural(board.senders().size(), "sender") + " in " +
                      rough_duration(board.now() - board.first() - board.time_off()) +
                      (began.starts_with('+') ? "." : ", since " + began + "."));
  sentences.push_back("The " + silence_text(summary) + ".");
  if (board.crashes() > 0)
    sentences.push_back("Taken for crashes, and no false alarms: " +
                        report::plural(board.crashes(), "silence") + " (see --crash-after).");
  if (board.times_off() > 0) sentences.push_back(off_text(board));
  if (!summary.silent_now.empty()) sentences.push_back(silent_text(board, summary));
  if (summary.cold > 0)
    sentences.push_back("Not judged until the detectors have seen enough heartbeats: " +
                        report::plural(summary.cold, "sender") + ".");
  if (summary.best) {
    sentences.push_back(promise_text(board, summary));
    sentences.push_back("A fault that hits all senders at once, less often than every " +
                        long_time(summary.longest_s) + ", may not have shown yet.");
  }
  if (!summary.has_limit)
    sentences.emplace_back(
        "Add --at-most 1/month to learn when a setting can promise so few false alarms.");
  for (const std::string& note : context.notes)
    sentences.push_back(harmless(report::capital(note)) + (note.ends_with('.') ? "" : "."));
  page.tables.push_back(table_of(board, summary));
  return report::plain_text(page, width);
}

std::string watch_line(const Scoreboard& board, const WatchContext& context) {
  const WatchSummary summary = summary_of(board);
  std::string out = time_in_log(board, context, board.now()) + " false alarms of " +
                    report::plural(board.senders().size(), "sender");
  for (std::size_t row = 0; row < summary.rows.size(); ++row)
    out.append(row == 0 ? ": " : ", ")
        .append(std::to_string(summary.rows[row].alarms))
        .append(" with ")
        .append(name_of(board.candidates(), row));
  out += "; the " + silence_text(summary) + ".";
  if (summary.cold > 0) out += " Not judged yet: " + report::plural(summary.cold, "sender") + ".";
  if (board.times_off() > 0) out += " " + off_text(board);
  if (!summary.silent_now.empty()) out += " " + silent_text(board, summary);
  if (context.lines_left_out > 0)
    out +=
        " Left out: " + report::plural(static_cast<std::uint64_t>(context.lines_left_out), "line") +
        ".";
  if (summary.best) out += " " + promise_text(board, summary);
  return out + "\n";
}

}  // namespace flatline::study
