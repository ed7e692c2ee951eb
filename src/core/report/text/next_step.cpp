// Proposes what to run next if a sweep proves no setting.

#include "report/text/next_step.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/base/plain_math.hpp"
#include "flatline/base/text.hpp"
#include "flatline/report/rates.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/robustness.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/grid/grid_roles.hpp"
#include "report/text/grid_words.hpp"
#include "results/outside_kind.hpp"

namespace flatline::report {

namespace {

constexpr double kSame = 1.01;  // Rates that differ by less differ only by rounding.

bool can_estimate(const Conclusion& c) {
  return !c.grid.is_estimated && only_counted(c.grid) == 0 && !c.input.source.replayed &&
         c.asked.can_estimate;
}

// Per second, as --down-to counts. Of several conditions, the largest cluster decides.
double limit_of_one_node(const Conclusion& c, const Limit& limit) {
  if (limit.measure != Measure::alarms_of_cluster) return limit.most * kOnceAMonth;
  double watched = 1;
  for (const GridPoint& point : c.grid.points) {
    if (is_same_setting(c.grid, point, *c.choice.best)) watched = std::fmax(watched, point.watched);
  }
  return limit.most * kOnceAWeek / watched;
}

std::string to_decide(const Conclusion& c, const GridPoint& best) {
  constexpr double kMostYears = 1000;
  const Limit& limit = c.asked.limits[best.apart.limit];
  if (!limit.is_rate() && !best.time.has_mean()) return "";
  const std::string open = "Still open: " + limit_words(c.grid, limit) + ". ";
  if (limit.is_rate() && (best.is_estimated || can_estimate(c))) {
    const double most = limit_of_one_node(c, limit);
    if (kSame * most >= c.grid.down_to)
      return open + "The limit lies within the interval: take a slower setting to be sure.";
    if (kSame * kOnceAYear / kMostYears >= c.grid.down_to)
      return open + "No estimate reaches so low a rate.";
    return open + (best.is_estimated ? "Use" : "Add") + " --down-to " + format_depth(most) +
           " to measure rare " + alarm_word(c.grid) + "s" + format_cost(c) + ".";
  }
  if (!c.asked.to_decide) return open + "A longer run can tell.";
  return open + capitalised(c.asked.to_decide(best.apart.limit, best.apart.measured)) + ".";
}

std::string longer_record(const Conclusion& c, const GridPoint& best) {
  std::string out = "Only a longer record of the network can tell, not a longer simulation.";
  if (c.choice.ground != Ground::unproven) return out;
  const double times = best.apart.rarest / c.asked.limits[best.apart.limit].most;
  // A record without an event rules out ln 40 events in its length.
  const double needed_s = times * plain_log(40) / facts_about(c.grid).rarest;
  if (!(needed_s > 0))
    return times > 0
               ? out + " It would have to be " + plain_number(std::ceil(times)) + " times as long."
               : out;
  const double days = needed_s / hours(24).seconds();
  return out + " It would have to last " +
         (days >= 2 ? plain_number(days) + " days." : exact_time(needed_s, 2) + ".");
}

std::string both_ends(const Conclusion& c) {
  const Choice& choice = c.choice;
  std::string text;
  if (choice.in_time)
    text += "Fast enough: " + name_in_sentence(c.grid, *choice.in_time) + " (" +
            alarm_word(c.grid) + "s: " + rate_cell(c.grid, *choice.in_time) + "). ";
  if (choice.quiet_enough)
    text += (choice.quiet_enough->is_surely_quiet ? "Quiet enough: " : "Perhaps quiet enough: ") +
            name_in_sentence(c.grid, *choice.quiet_enough) + " (" +
            time_cell(c, *choice.quiet_enough) + "). ";
  const auto is_outside = [](const auto& one) { return results::is_outside_kind(one.kind); };
  const bool can_tune = std::none_of(c.grid.detectors.begin(), c.grid.detectors.end(), is_outside);
  return (choice.settings == 1 || facts_about(c.grid).is_run ? "" : text) + "Relax a target, or " +
         (can_tune ? "let flatline tune search further." : "try other settings.");
}

}  // namespace

std::string format_depth(double most) {
  for (const double yearly : {1., .5, .2, .1, .05, .02, .01, .005, .002}) {
    if (yearly * kOnceAYear <= kSame * most) return format_number(yearly) + "/year";
  }
  return "0.001/year";
}

bool is_too_short(const Conclusion& c) {
  const Ground ground = c.choice.ground;
  return c.choice.settings > 1 && c.choice.best && !c.choice.best->is_estimated &&
         !c.input.source.replayed && !facts_about(c.grid).is_run &&
         (ground == Ground::seems_quiet ||
          (ground == Ground::open && c.asked.limits[c.choice.best->apart.limit].is_rate()));
}

bool is_beyond_record(const Conclusion& c) {
  const auto& best = c.choice.best;
  return best && (best->is_assumed || (facts_about(c.grid).rarest > 0 && !best->rate.has_mean()));
}

std::string format_cost(const Conclusion& c, double times) {
  constexpr double kLongSeconds = 10;
  const double seconds = times * facts_about(c.grid).proposal_s;
  if (seconds < kLongSeconds) return "";
  return " (about " + round_time(kLongSeconds * std::round(seconds / kLongSeconds)) +
         " on one core)";
}

bool is_quietest_unknown(const Conclusion& c) {
  return c.choice.ground == Ground::met && c.choice.meeting > 1 &&
         !c.choice.best->rate.has_mean() && preference_of(c.grid, c.asked) == Preference::quiet;
}

std::string next_step(const Conclusion& c) {
  const GridPoint& best = *c.choice.best;
  const Ground ground = c.choice.ground;
  if (!best.time.has_mean() && !c.asked.no_crashes.empty()) return c.asked.no_crashes;
  if (robustness_of(c).between) return "";
  if (ground == Ground::open) return to_decide(c, best);
  if (ground == Ground::nearest) return both_ends(c);
  if (ground == Ground::unproven || (is_too_short(c) && facts_about(c.grid).rarest > 0))
    return longer_record(c, best);
  if (is_quietest_unknown(c) && can_estimate(c))
    return "A slower setting may be quieter. Add --down-to 1/year to tell" + format_cost(c) + ".";
  if (ground == Ground::seems_quiet && can_estimate(c))
    return "Add --down-to 1/year to measure rare " + alarm_word(c.grid) + "s" + format_cost(c) +
           ".";
  return is_too_short(c) ? "A longer duration can tell." : "";
}

std::string undecided_rivals(const Conclusion& c) {
  if (c.choice.ground != Ground::met || facts_about(c.grid).is_run) return "";
  const std::deque<GridPoint> settings = settings_of(c.grid);
  Candidates faster, cheaper;
  for (const GridPoint& point : settings) {
    if (point.apart.standing != Standing::undecided || !is_usable(point)) continue;
    if (c.asked.preferred && !point.is_surely_quiet) continue;  // It cannot have headroom.
    if (is_faster(point, *c.choice.best)) {
      faster.push_back(&point);
    } else if (is_cheaper(point, *c.choice.best)) {
      cheaper.push_back(&point);
    }
  }
  std::string out;
  for (const auto& [gain, some] : {std::pair("Faster", faster), std::pair("Cheaper", cheaper)}) {
    if (some.empty()) continue;
    const GridPoint& rival = *fastest_of(c.grid, some);
    out += (out.empty() ? "" : " ") + std::string(gain) +
           ", but undecided: " + name_in_sentence(c.grid, rival) + " (" + time_cell(c, rival) +
           ", " + rate_cell(c.grid, rival) + ").";
  }
  return out;
}

}  // namespace flatline::report
