#include "report/text/change_words.hpp"

#include <cmath>

#include "base/text.hpp"
#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/grid/grid_counter.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/column_units.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/text.hpp"

namespace flatline::report {
namespace {

using Why = conclusion::SafeReason::Kind;

// The scenario's own value, with its unit.
std::string own_value(const Grid& grid, std::size_t parameter) {
  const GridValue own = grid.facts.columns[parameter].today.value_or(GridValue());
  if (std::isnan(own.number)) return own.text;
  return grid.table.parameters[parameter].is_time
             ? exact_value(grid, parameter, {own.text, own.number, exact_time(own.number)})
             : format_number(own.number);
}

std::vector<std::size_t> changed_columns(const Conclusion& c) {
  const MeasuredSetting& best = *c.choice.best;
  std::vector<std::size_t> out;
  for (std::size_t p = 0;
       c.grid.facts.has_current && best.detector == 0 && p < c.grid.values.size(); ++p) {
    if (!has_current_value(c.grid, best, p) && !own_value(c.grid, p).empty()) out.push_back(p);
  }
  return out;
}

// The value of a setting's wait, or else its whole name.
std::string wait_said(const Grid& grid, const MeasuredSetting& point) {
  const std::optional<std::size_t> dial = grid.detectors[point.detector].dial;
  if (!dial || conclusion::is_phi(grid.detectors[point.detector]) ||
      grid.detectors[point.detector].named.empty())
    return dial ? "a threshold of " + exact_value(grid, *dial, grid.value_of(point, *dial))
                : name_in_sentence(grid, point);
  return knob_phrase(grid, *dial, grid.value_of(point, *dial));
}

std::string on_kept(const Conclusion& c) {
  const std::optional<MeasuredSetting> other = instead_of_current(c);
  if (!other) return "";
  const std::string name = name_in_sentence(c.grid, *other);
  return other->time.mean < c.chosen()->time.mean
             ? "It is over three times as slow as " + name + ", which would do too."
             : "Its margin is thin. For more room, take " + name + ".";
}

std::string on_wait(const Conclusion& c) {
  const conclusion::SafeReason& reason = *c.choice.safe;
  const MeasuredSetting& best = *c.choice.best;
  const std::string listed = c.is_searched() ? "" : "listed ";
  const std::string limits = c.asked.limits.empty()
                                 ? "keep " + alarm_word(c.grid) + "s to one a month"
                                 : "meet your limits";
  if (c.choice.meeting == 1) return "No other " + listed + "setting is proved to " + limits + ".";
  if (c.robustness.headroom && c.robustness.headroom->is_short())
    return "No " + listed + "setting that meets your limits has more headroom.";
  if (reason.kind == Why::longest)
    return "That is the longest " + listed + "wait within your time limit.";
  if (c.robustness.without_headroom) return "Shorter waits lack the headroom.";
  if (reason.kind == Why::least && c.grid.facts.idles_over_udp &&
      c.caveats.lost_in_a_row.value_or(2) >= 2)
    return "Shorter waits would do here, but should survive two lost heartbeats.";
  if (reason.kind == Why::least)
    return "Shorter waits would do here, but leave no room for a brief delay.";
  if (reason.shortest && reason.shortest->index != best.index)
    return capitalised(
               wait_said(with_one_unit_each(c, c.alternatives.shortlist), *reason.shortest)) +
           (verdict_in(c, *reason.shortest) == Verdict::met ? " would just " : " might just ") +
           limits + ". This leaves room for error.";
  return "Of the " + listed + "waits that " + limits + ", it is the nearest to twice the shortest.";
}

}  // namespace

std::string knob_phrase(const Grid& grid, std::size_t parameter, const GridValue& value) {
  const std::string& name = grid.table.parameters[parameter].name;
  if (part_of(grid, parameter) == Tunes::interval)
    return (grid.facts.pull ? "a ping every " : "a heartbeat every ") +
           exact_value(grid, parameter, value);
  return name == "timeout" || name == "wait"
             ? "a " + name + " of " + exact_value(grid, parameter, value)
             : knob_name(grid, parameter, value);
}

std::string change_words(const Conclusion& c) {
  const MeasuredSetting& best = *c.choice.best;
  if ((!c.choice.safe && !c.choice.is_by_costs) || pulling_of(c.grid, best) != nullptr) return "";
  std::vector<std::string> changes;
  const std::vector<std::size_t> columns = changed_columns(c);
  changes.reserve(columns.size());
  const Grid in_units = with_one_unit_each(c, c.alternatives.shortlist);
  for (const std::size_t p : columns)
    changes.push_back(knob_phrase(in_units, p, c.grid.value_of(best, p)) +
                      (columns.size() == 1 ? "," : "") + " in place of " + own_value(in_units, p));
  if (changes.empty()) return "";
  const std::optional<std::size_t> interval = interval_of(c.grid, best);
  const double own_s =
      interval ? c.grid.value_of(best, *interval).number : c.grid.facts.own_interval_s;
  if (std::isnan(own_s) || (interval && std::ranges::contains(columns, *interval)))
    return joined(changes, ", and ");
  const bool is_named = interval && c.grid.facts.columns[*interval].key != "interval";
  return joined(changes, ", and ") + ". Keep " +
         (is_named ? c.grid.facts.columns[*interval].key : "the heartbeat") + " at " +
         exact_time(own_s);
}

void add_reason(const Conclusion& c, Sentences& out) {
  if (keeps_current(c)) return out.add(on_kept(c));
  const MeasuredSetting& best = *c.choice.best;
  if (pulling_of(c.grid, best) != nullptr) {
    std::vector<std::string> own;
    for (const std::size_t p : changed_columns(c))
      own.push_back(c.grid.facts.columns[p].key + " " + own_value(c.grid, p));
    if (!own.empty()) out.add("That is in place of " + joined(own, " and ") + ".");
  }
  const std::optional<std::size_t> interval = interval_of(c.grid, best);
  if (c.choice.safe->changes_interval && c.is_searched() &&
      !own_value(c.grid, interval.value()).empty())
    out.add("At an interval of " + own_value(c.grid, *interval) + ", no wait in time " +
            (c.robustness.chosen ? "has the headroom." : "is quiet enough."));
  if (c.grid.facts.has_current && best.detector != 0 && !c.grid.facts.entries.is_system) {
    out.add("That is in place of " + detector_said(c.grid.detectors.front()) +
            ", whose best setting is slower or less quiet.");
  } else {
    out.add(on_wait(c));
  }
  if (c.choice.safe->misses_aim)
    out.add("Even so, it makes more than one " + alarm_word(c.grid) + " a month.");
}

std::string conflict_sentence(const Conclusion& c) {
  const conclusion::Choice& choice = c.choice;
  if (choice.ground != Ground::nearest || !c.is_searched() || c.asked.has_further_limits() ||
      std::isnan(time_limit(c.grid, c.asked)) || std::isnan(rate_limit(c.grid, c.asked)))
    return "";
  if (!choice.in_time) return "No wait is in time, even at a shorter interval.";
  const MeasuredSetting& best = *choice.in_time;
  const std::string& cause = c.grid.table.causes[best.cause];
  const bool is_known = best.cause_share > 0 && cause != name_of(qos::Cause::combination);
  return "They cannot both be met: each wait in time makes too many " + alarm_word(c.grid) + "s" +
         (is_known ? ", mostly from " + cause_in_words(cause) : "") + ".";
}

}  // namespace flatline::report
