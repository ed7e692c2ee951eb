// Estimates the chance of a false alarm by the length of an interruption. Each trial is bisected to
// find the lengths at which its outcome changes. That gives the body of the curve. Many more trials
// then refine its lower tail. They are cheap, because a single run shows that a trial survives the
// whole tail.

#include "product_study/tolerance.hpp"

#include <algorithm>

#include "base/budgets.hpp"
#include "product_study/load.hpp"
#include "product_study/tolerance_curve.hpp"
#include "product_study/tolerance_trials.hpp"

namespace flatline::study {
namespace {

using Point = Tolerance::Point;
using Victim = InterruptionTrials::Victim;

constexpr double kSurvivedChance = 0.01;
// The first few trials may exceed their share of the work budget if runs are expensive.
constexpr std::uint32_t kFewestTrials = 5, kFewTrials = 16;

// The jumps in the outcomes of single trials, in any order. Each point holds the size of a jump.
using Jumps = std::vector<Point>;

// Estimates the longest time from the start of an interruption to the verdict. Nothing if no
// interruption causes an alarm.
std::optional<double> verdict_time_in(InterruptionTrials& trials, double work_s) {
  constexpr double kLeastIntervals = 4, kMostIntervals = 1 << 23, kMostOfAll = 1 << 17;
  constexpr std::uint32_t kMostUnprovoked = 4, kLooks = 8;
  const double interval = trials.interval_s();
  const double most = std::min(interval * (trials.runs_all_nodes() ? kMostOfAll : kMostIntervals),
                               (kLongestTime / 32).seconds());
  std::optional<double> onset;
  std::uint32_t trial = 0, unprovoked = 0;
  bool has_alarm = false;
  for (double length = std::min(most, kLeastIntervals * interval); !onset && length <= most;) {
    trials.prepare(length, length);
    const auto outcome = trials.run(Victim::watched, trial, length);
    has_alarm = outcome.has_alarm;
    // A monitor that never trusts the node gives no verdict, however long the interruption is.
    if (outcome.is_never_trusted && trials.run(Victim::watched, trial, 0).has_alarm) break;
    // Ignore an alarm that also comes without the interruption, unless that keeps happening.
    if (outcome.onset_s &&
        (!trials.run(Victim::watched, trial, 0).has_alarm || ++unprovoked == kMostUnprovoked))
      onset = std::min(length, *outcome.onset_s);
    if (++trial % 2 == 0 || !trials.runs_all_nodes()) length *= 2;
  }
  if (!onset) return has_alarm ? std::optional(interval) : std::nullopt;
  double verdict_time = std::max(interval, *onset);
  const double length = std::max(3 * verdict_time, kLeastIntervals * interval);
  trials.prepare(verdict_time, length);
  for (trial = 0; trial < kLooks && (trial == 0 || trials.spent_s() < work_s); ++trial) {
    const auto outcome = trials.run(Victim::watched, trial, length);
    verdict_time = std::max(verdict_time, std::min(length, outcome.onset_s.value_or(0)));
  }
  return verdict_time;
}

// Finds the lengths at which the outcome of one trial changes.
struct Bisection {
  struct End {
    double length_s = 0;
    InterruptionTrials::Outcome outcome = {};
  };

  InterruptionTrials& trials;
  Victim victim;
  double precision;     // relative to the length
  double negligible_s;  // bisection stops below this length
  Jumps jumps = {};
  std::uint32_t done = 0;

  // Runs at least `least` trials, then more until there are `most` or the work reaches `until_s`.
  void add_trials(double longest_s, std::uint32_t least, std::uint32_t most, double until_s) {
    for (; done < least || (done < most && trials.spent_s() < until_s); ++done)
      between({}, at(longest_s));
  }

  [[nodiscard]] End at(double length_s) { return {length_s, trials.run(victim, done, length_s)}; }

  void between(const End& low, const End& high) {
    constexpr double kOfFurtherAlarms = 0.1;
    const int has_alarm =
        static_cast<int>(high.outcome.has_alarm) - static_cast<int>(low.outcome.has_alarm);
    const auto alarms = static_cast<double>(high.outcome.alarms - low.outcome.alarms);
    if (has_alarm == 0 && alarms == 0) return;
    const double width = (high.length_s - low.length_s) / high.length_s;
    if (width <= (has_alarm != 0 ? precision : kOfFurtherAlarms) || high.length_s <= negligible_s) {
      return jumps.push_back(
          {place_in(low.length_s, high.length_s), static_cast<double>(has_alarm), alarms});
    }
    const End middle = split(low, high);
    between(low, middle);
    between(middle, high);
  }

  // The length at which to record a jump. The curve has a true discontinuity where a stop begins to
  // cost the connection.
  [[nodiscard]] double place_in(double low_s, double high_s) const {
    if (low_s == 0) return 0;
    const double leap_s = trials.reconnects_after_s();
    return low_s <= leap_s && leap_s < high_s ? leap_s : (low_s + high_s) / 2;
  }

  // Chooses and runs the next length. The shortest fatal interruption usually ends just before the
  // alarm of a longer one, so that moment is a better guess than the midpoint.
  [[nodiscard]] End split(const End& low, const End& high) {
    constexpr double kJustBefore = 0.002, kFurther = 7;
    const double half = (low.length_s + high.length_s) / 2;
    const double onset = high.outcome.onset_s.value_or(0);
    // A stopped monitor raises its alarm when it wakes, so that moment tells nothing. In a team,
    // the other members raise the alarm while the monitor is still stopped.
    const bool alarms_on_waking = victim == Victim::monitor && !trials.runs_all_nodes();
    if (alarms_on_waking || low.outcome.has_alarm || onset <= low.length_s) return at(half);
    if (onset < high.length_s * (1 - kJustBefore)) {
      const double until = onset * (1 + kJustBefore / 4);
      return high.outcome.alarms == 1 ? End{until, high.outcome} : at(until);
    }
    const double back = std::max(kJustBefore * high.length_s, kFurther * (onset - high.length_s));
    return at(std::max(half, high.length_s - back));
  }
};

void sort_jumps(Jumps& jumps) {
  std::ranges::stable_sort(jumps, {}, &Point::length_s);
}

// Accumulates the jumps. The curve passes through the top of each jump, so it is pessimistic.
std::vector<Point> summed(Jumps jumps, double share) {
  constexpr std::size_t kNear = 4;
  constexpr double kRounding = 1e-9;
  if (jumps.empty()) return {};
  sort_jumps(jumps);
  // The curve starts before the first jump, by the mean distance between the first few jumps.
  const std::size_t near = std::min(kNear, jumps.size() - 1);
  const double first = jumps.front().length_s;
  const double apart = near == 0 ? 0 : (jumps[near].length_s - first) / static_cast<double>(near);
  std::vector<Point> points{{std::max(first / 2, first - apart), 0, 0}};
  Point sum;
  for (const Point& jump : jumps) {
    sum = {jump.length_s, sum.chance + jump.chance, sum.alarms + jump.alarms * share};
    const Point last = points.back();
    points.push_back({sum.length_s,
                      sum.chance > 1 - kRounding ? 1 : std::max(last.chance, sum.chance),
                      std::max(last.alarms, sum.alarms)});
  }
  return points;
}

// The curve of one role, with a budget of about `work_s`.
std::vector<Point> curve_of(InterruptionTrials& trials, Victim victim, double verdict_s,
                            double work_s) {
  constexpr double kBodyPrecision = 0.02, kTailPrecision = 0.004, kNegligible = 1e-3,
                   kBodyWork = 0.45;
  constexpr double kLateVerdict = 1.3;
  constexpr std::uint32_t kMostBodyTrials = 256, kMostTailTrials = 2048, kTailOneIn = 10;
  const double begun = trials.spent_s(), longest = 2 * verdict_s;
  trials.prepare(verdict_s, longest);
  Bisection body{trials, victim, kBodyPrecision, kNegligible * trials.interval_s()};
  body.add_trials(longest, kFewestTrials, kFewTrials, begun + work_s);
  if (body.jumps.empty() && victim != Victim::watched) return {};
  body.add_trials(longest, 0, kMostBodyTrials, begun + kBodyWork * work_s);
  sort_jumps(body.jumps);
  // The tail ends just before the length that a tenth of the trials do not survive.
  double tail_s = 0, failed = 0;
  for (const Point& jump : body.jumps) {
    tail_s = jump.length_s * (1 - kTailPrecision);
    if ((failed += jump.chance) * kTailOneIn > body.done) break;
  }
  if (trials.spent_s() > begun + work_s) tail_s = 0;
  trials.end_after(victim == Victim::watched ? kLateVerdict * verdict_s : tail_s + verdict_s);
  Bisection tail{trials, victim, kTailPrecision, body.negligible_s};
  if (tail_s > 0) tail.add_trials(tail_s, body.done, kMostTailTrials, begun + work_s);
  // The body's trials that survive the tail share the remaining probability equally.
  Jumps jumps;
  double left = 1, survivors = body.done;
  for (const Point& jump : tail.jumps) {
    jumps.push_back({jump.length_s, jump.chance / tail.done, jump.alarms / tail.done});
    left -= jumps.back().chance;
  }
  for (const Point& jump : body.jumps) survivors -= jump.length_s < tail_s ? jump.chance : 0;
  const double each = left / std::max(1.0, survivors);
  for (const Point& jump : body.jumps) {
    if (jump.length_s >= tail_s)
      jumps.push_back({jump.length_s, jump.chance * each, jump.alarms * each});
  }
  return summed(std::move(jumps), trials.share_of(victim));
}

}  // namespace

Point point_at(const std::vector<Point>& points, double length_s) {
  const auto next = std::partition_point(points.begin(), points.end(),
                                         [&](const Point& p) { return p.length_s <= length_s; });
  if (next == points.begin()) return {length_s, 0, 0};
  const Point& last = *(next - 1);
  if (next == points.end()) return {length_s, last.chance, last.alarms};
  const double part = (length_s - last.length_s) / (next->length_s - last.length_s);
  return {length_s, last.chance + part * (next->chance - last.chance),
          last.alarms + part * (next->alarms - last.alarms)};
}

double Tolerance::chance(double length_s) const {
  return point_at(points, length_s).chance;
}

std::optional<double> Tolerance::survives_s() const {
  if (points.empty()) return std::nullopt;
  for (std::size_t i = 1; i < points.size(); ++i) {
    const Point &low = points[i - 1], &high = points[i];
    if (high.chance <= kSurvivedChance) continue;
    const double part = (kSurvivedChance - low.chance) / (high.chance - low.chance);
    return low.length_s + part * (high.length_s - low.length_s);
  }
  return points.back().length_s;
}

Tolerance tolerance_of(const scenario::Scenario& scenario, const std::string& state,
                       Interruption interruption, const sweep::ExecuteOptions& execute) {
  constexpr double kOfOtherRole = 0.3;
  InterruptionTrials trials(scenario, state, interruption, execute.stop);
  const double work =
      trials.runs_all_nodes() ? budget::kPausesOfTeamSeconds : budget::kPausesOfPairsSeconds;
  const std::optional<double> verdict_time = verdict_time_in(trials, work / 2);
  if (!verdict_time) return {};
  Tolerance tolerance;
  for (const Victim victim : {Victim::watched, Victim::candidate, Victim::monitor}) {
    const bool is_watched = victim == Victim::watched;
    Tolerance::Role role = trials.role_of(victim);
    if (role.nodes.empty() || (!is_watched && interruption == Interruption::cut)) continue;
    role.points = curve_of(trials, victim, *verdict_time, is_watched ? work : kOfOtherRole * work);
    if (is_watched && role.points.empty()) return {};
    if (!role.points.empty()) tolerance.roles.push_back(std::move(role));
  }
  tolerance.points = all_roles_together(tolerance.roles, scenario);
  return tolerance;
}

Tolerance tolerance_of(const systems::System& system, Interruption interruption,
                       const sweep::ExecuteOptions& execute) {
  const auto shorter = interruption == Interruption::cut ? system.over_network() : std::nullopt;
  const loading::LoadedScenario loaded =
      load_text(shorter.value_or(system).scenario(), system.name(), {}, {});
  return tolerance_of(loaded.scenario, system.dial().state, interruption, execute);
}

}  // namespace flatline::study
