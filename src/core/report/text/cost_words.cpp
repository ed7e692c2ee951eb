#include "report/text/cost_words.hpp"

#include <algorithm>
#include <cmath>
#include <format>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/costs/rivals.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/column_units.hpp"
#include "report/text/robustness_words.hpp"

namespace flatline::report {
namespace {

using conclusion::LostTime;

// For a sentence: "5.4 %", "at most 5.4 %", "all of it".
std::string loss_said(double share, bool is_bound) {
  if (share >= 1) return is_bound ? "an unknown share" : "all of it";
  return (is_bound ? "at most " : "") + share_said(share);
}

const char* basis_word(const Conclusion& c) {
  return c.grid.facts.rarest > 0 ? "record" : "run";
}

// A share of one node's time is mostly too small to picture.
std::string monthly_time(double share) {
  return round_time(in_digits(share * kMonth, 2));
}

// Whether the current setting loses as little as the choice while the faults are as given.
bool gains_only_with_headroom(const Conclusion& c) {
  const ShortRow* const now = row_with(c.alternatives.shortlist, Role::now);
  return now != nullptr && !keeps_current(c) &&
         now->at.lost.with_headroom > c.chosen()->lost.with_headroom &&
         in_digits(now->at.lost.all(), 2) <= in_digits(c.chosen()->lost.all(), 2);
}

std::string loss_sentence(const Conclusion& c, bool names_current) {
  const LostTime& lost = c.chosen()->lost;
  const std::string share = loss_said(lost.all(), lost.is_bound());
  std::string out = c.weighing->is_of_cluster ? "The cluster loses " + share + " of its time"
                                              : "A node loses " + share + " of its time (" +
                                                    monthly_time(lost.all()) + " a month)";
  const ShortRow* const now = row_with(c.alternatives.shortlist, Role::now);
  if (names_current && now != nullptr && !keeps_current(c) && std::isfinite(now->at.lost.all()) &&
      !gains_only_with_headroom(c))
    out += ", in place of " + loss_said(now->at.lost.all(), now->at.lost.is_bound());
  return out + ".";
}

std::string parts_sentence(const Conclusion& c) {
  constexpr double kNextToNothing = 0.03;
  const LostTime& lost = c.chosen()->lost;
  if (!lost.is_bound() && lost.to_alarms - lost.unseen < kNextToNothing * lost.all())
    return "Nearly all of that goes to undetected crashes.";
  const auto part = [&](double share) {
    return c.weighing->is_of_cluster ? share_said(share) : monthly_time(share);
  };
  return "Undetected crashes take " + part(lost.to_crashes) + ", and " + costly_alarms_word(c) +
         (lost.is_bound() ? " at most " : " ") + part(lost.to_alarms) + ".";
}

std::string room_sentence(const Conclusion& c) {
  const Headroom& headroom = c.weighing->headroom;
  if (headroom.asked == 1) return "";
  if (!headroom.obstacle.empty()) return unknown_headroom_sentence(headroom.obstacle);
  if (!headroom.has_faults)
    return headroom.unchanged.empty()
               ? ""
               : unknown_headroom_sentence(format_unchanged(headroom.unchanged));
  const std::string worse = "if " + format_worse_faults(headroom, headroom.asked);
  const LostTime& lost = c.chosen()->lost;
  const std::string own = loss_said(lost.with_headroom, lost.is_bound());
  const std::optional<MeasuredSetting> rival =
      gains_only_with_headroom(c) ? row_with(c.alternatives.shortlist, Role::now)->at
                                  : least_loss_as_given(c);
  if (rival && share_said(rival->lost.with_headroom) != share_said(lost.with_headroom))
    return capitalised(name_beside_choice(c, *rival)) + " loses " +
           loss_said(rival->lost.all(), rival->lost.is_bound()) + ", but " +
           loss_said(rival->lost.with_headroom, rival->lost.is_bound()) + " " + worse +
           ". The choice then loses " + own + ".";
  return share_said(lost.with_headroom) == share_said(lost.all())
             ? "That holds even " + worse + "."
             : "It loses " + own + " " + worse + ".";
}

std::string limits_sentence(const Conclusion& c) {
  const std::optional<MeasuredSetting> rival = least_loss_beyond_limits(c);
  if (!rival) return "";
  const bool counts_nodes = c.weighing->is_of_cluster && !rival->is_surely_quiet;
  return "Your limits cost time: " + name_beside_choice(c, *rival) + " would lose " +
         loss_said(rival->lost.all(), rival->lost.is_bound()) + "." +
         (counts_nodes ? " A limit counts the false alarm of each node, also within one restart."
                       : "");
}

}  // namespace

std::string share_said(double share, bool is_bound) {
  if (std::isnan(share)) return "";
  if (share >= 1) return is_bound ? "unknown" : "all";
  const double percent = in_digits(100 * share, 2);
  int decimals = 0;
  for (double scaled = percent; scaled > 0 && scaled < 9.99; scaled *= 10) ++decimals;
  return std::format("{}{:.{}f} %", is_bound ? "< " : "", percent, decimals);
}

std::string name_beside_choice(const Conclusion& c, const MeasuredSetting& point) {
  return name_in_table(c, point, with_one_unit_each(c, c.alternatives.shortlist));
}

bool counts_restarts(const Conclusion& c) {
  return c.choice.is_by_costs && c.weighing->is_of_cluster && !c.asked.question->limits_rate();
}

std::string costly_alarms_word(const Conclusion& c) {
  return c.weighing->is_of_cluster ? "needless restarts" : alarm_word(c.grid) + "s";
}

std::string restarts_cell(const Conclusion& c, const MeasuredSetting& point) {
  const LostTime& lost = point.lost;
  const double rate = lost.to_alarms / c.weighing->false_alarm_s;
  if (!(rate > 0)) return "";
  return rate_count({"a month", kOnceAMonth},
                    2 * lost.unseen > lost.to_alarms ? Estimate{kAbsent, 0, rate} : Estimate{rate},
                    kAbsent);
}

std::string costs_said(const conclusion::Weighing& weighing) {
  const std::string cost = exact_time(weighing.false_alarm_s);
  return weighing.is_of_cluster ? "a false alarm stops the cluster for " + cost +
                                      ", and a crash stops it " + times_said(weighing.crashes)
                                : "a false alarm costs a node " + cost + ", and it crashes " +
                                      times_said(weighing.crashes);
}

std::string why_costs_cannot_choose(const Conclusion& c) {
  if (!c.weighing || c.choice.is_by_costs || !c.chosen() ||
      (!c.asked.limits.empty() && c.choice.meeting == 0))
    return "";
  const auto is_lost_anyway = [](const MeasuredSetting& one) {
    return !conclusion::is_usable(one) || one.lost.all() - one.lost.unseen >= 1;
  };
  if (std::ranges::all_of(c.grid.points, is_lost_anyway))
    return "Your costs did not choose: every setting loses all the time, if " +
           costs_said(*c.weighing) + ".";
  return std::string("Your costs did not choose: the ") + basis_word(c) +
         " is too short to tell the time that is lost.";
}

void add_lost_time(const Conclusion& c, bool names_current, ConclusionWords& out) {
  const conclusion::Weighing& weighing = *c.weighing;
  const LostTime& lost = c.chosen()->lost;
  out.answer.add(loss_sentence(c, names_current));
  out.answer.add(parts_sentence(c));
  out.room.add(room_sentence(c));
  out.room.add(limits_sentence(c));
  out.figures.add("The lost time assumes that " + costs_said(weighing) + ".");
  if (!weighing.counted_singly.empty())
    out.cautions.add("Each false alarm from " + joined(weighing.counted_singly, " or ") +
                     " counts as a restart, although several can come at once. So the loss may be "
                     "lower, and a shorter wait better.");
  if (lost.is_bound())
    out.cautions.add(std::string("The ") + basis_word(c) + " is too short to tell how rare its " +
                     alarm_word(c.grid) + "s are, so a longer wait may lose less.");
  if (may_lose_less_unlisted(c))
    out.cautions.add("A wait that you have not listed may lose less. Try more values.");
}

}  // namespace flatline::report
