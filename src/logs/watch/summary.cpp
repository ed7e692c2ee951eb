// Sums the counts of `flatline watch` over all senders, and picks the fastest proven setting.

#include <algorithm>

#include "base/months.hpp"
#include "base/text.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/target_words.hpp"
#include "watch/reports.hpp"

namespace flatline::study {
namespace {

// The share of crashes that must be noticed in time: 0.99 for "detection_time_p99_s", 1 for all.
double share_within(const scenario::Target& target) {
  const std::string digits = quantile_digits(target);
  return digits.empty() ? 1 : parse_number("0." + digits).value();
}

// A crash right after a heartbeat is noticed last, so the wait from there bounds all others.
bool is_fast_enough(const Scoreboard& board, const Scoreboard::Total& total, std::size_t t) {
  const scenario::Target& target = board.targets()[t];
  if (target.measure == "detection_time_mean_s")
    return total.waited_s <= target.most * board.sampled();
  return total.too_long[t] <= (1 - share_within(target)) * board.sampled();
}

// `just_now`: false alarms that the last heartbeats themselves have raised.
void hold_against_targets(const Scoreboard& board, const Scoreboard::Total& total,
                          std::int64_t just_now, const conclusion::WatchedDays& days,
                          const WatchSummary& all, WatchSummary::Row& row) {
  const double on_s = all.judged_s - board.crashed_s(), with_common_s = on_s + board.guessed_s();
  if (board.sampled() == 0 || on_s <= 0) return;
  row.wait_s = total.waited_s / board.sampled();
  conclusion::AlarmTally tally = board.counts_common() ? total.with_common : total.alarms;
  const double counted_s = board.counts_common() ? with_common_s : on_s;
  const Duration now = board.now() - board.first();
  for (; just_now > 0; --just_now) tally.add(now, now);
  row.most_monthly = tally.count(days).bounds.hi * kMonth / counted_s;
  const conclusion::Count count = tally.count_at_any_look(days),
                          common = total.with_common.count(days);
  const std::size_t senders = board.senders().size();
  const auto heard = static_cast<double>(senders - all.silent_now.size());
  bool is_proved = all.has_limit, is_refuted = false;
  for (std::size_t t = 0; t < board.targets().size(); ++t) {
    const scenario::Target& target = board.targets()[t];
    if (!target.is_rate()) {
      row.is_fast_enough = row.is_fast_enough && is_fast_enough(board, total, t);
      continue;
    }
    const double each_second = target.most * monthly_per(target, senders) / kMonth;
    is_proved = is_proved && hold(count, each_second * counted_s, conclusion::Bar::proof) ==
                                 conclusion::Verdict::met;
    is_refuted = is_refuted || hold(common, each_second * with_common_s, conclusion::Bar::proof) ==
                                   conclusion::Verdict::missed;
    row.still_s = std::max({row.still_s, (count.bounds.hi / each_second - counted_s) / heard,
                            (common.bounds.lo / each_second - with_common_s) / heard});
  }
  row.can_promise = is_proved && row.is_fast_enough && !is_refuted;
}

}  // namespace

WatchSummary summary_of(const Scoreboard& board) {
  constexpr std::int64_t kFarLonger = 10;
  WatchSummary out;
  std::vector<std::int64_t> just_now(board.totals().size());
  out.rows.resize(board.totals().size());
  out.has_limit = std::any_of(board.targets().begin(), board.targets().end(),
                              [](const scenario::Target& target) { return target.is_rate(); });
  for (std::size_t place = 0; place < board.senders().size(); ++place) {
    const Scoreboard::Sender& sender = board.senders()[place];
    const std::vector<std::int64_t> alarms = board.alarms_of(place);
    for (std::size_t row = 0; row < alarms.size(); ++row) {
      out.rows[row].alarms += alarms[row];
      just_now[row] += alarms[row] - sender.alarms[row];
    }
    out.arrived += sender.arrived;
    out.judged_s += sender.judged.seconds();
    out.longest_s = std::max(out.longest_s, sender.judged.seconds());
    out.cold += sender.judged.ns == 0 ? 1 : 0;
    if (out.most_silent == nullptr || sender.longest_silence > out.most_silent->longest_silence)
      out.most_silent = &sender;
    if (sender.arrived > 1 && board.silent_for(sender) > sender.usual_gap() * kFarLonger)
      out.silent_now.push_back(&sender);
  }
  const conclusion::WatchedDays days = board.days();
  for (std::size_t row = 0; row < out.rows.size(); ++row) {
    hold_against_targets(board, board.totals()[row], just_now[row], days, out, out.rows[row]);
    if (out.rows[row].can_promise &&
        (!out.best || out.rows[row].wait_s < out.rows[*out.best].wait_s))
      out.best = row;
  }
  return out;
}

}  // namespace flatline::study
