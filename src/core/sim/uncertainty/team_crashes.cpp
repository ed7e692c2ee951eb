// Computes how many crashes a team's run has, and how many a bound on its detection time needs.
#include "sim/uncertainty/team_crashes.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <vector>

#include "flatline/random/distribution.hpp"
#include "qos/intervals.hpp"

namespace flatline::sim {
namespace {

// The members whose crash can give a detection time.
std::set<NodeId> timed_members(const protocol::TeamSettings& team) {
  const bool are_some = team.whom() == protocol::TeamSettings::Watched::some;
  const std::vector<NodeId>& nodes = are_some ? team.watched : team.members;
  return {nodes.begin(), nodes.end()};
}

double count_among(const std::set<NodeId>& timed, const std::vector<NodeId>& nodes) {
  return static_cast<double>(
      std::ranges::count_if(nodes, [&](NodeId node) { return timed.contains(node); }));
}

// The timed crashes that all replications have on average.
double expected_crashes(const scenario::Scenario& scenario) {
  const std::set<NodeId> timed = timed_members(*scenario.team);
  const auto mean_s = [](const auto& of) { return random::compile(of).value().mean_seconds(); };
  double crashes = 0;
  for (const world::RandomCrashes& fault : scenario.world.faults.random_crashes) {
    if (fault.is_timing_only) continue;
    double nodes = count_among(timed, fault.target.nodes);
    for (const world::Place& place : fault.target.places) nodes += count_among(timed, place.nodes);
    const double up_s = fault.variation.between ? mean_s(*fault.variation.between)
                                                : fault.mean_time_between.seconds();
    crashes += nodes * scenario.duration.seconds() / (up_s + mean_s(fault.down));
  }
  for (const world::ScheduledCrash& fault : scenario.world.faults.scheduled_crashes) {
    if (!timed.contains(fault.node)) continue;
    const double hits = fault.leader == world::Side::none ? 1 : static_cast<double>(timed.size());
    crashes += hits * static_cast<double>(fault.repeat.count(scenario.duration - fault.at));
  }
  // Where one member leads, only its crashes count.
  return crashes * scenario.replications * static_cast<double>(watched_at_once(scenario)) /
         static_cast<double>(timed.size());
}

// The quantile that must have an upper bound, for the target's time to have one.
double deciding_quantile(const scenario::Target& target) {
  if (target.measure == "detection_time_mean_s" || target.measure == "detection_time_p50_s")
    return 0.5;
  if (target.measure == "detection_time_p90_s") return 0.9;
  return target.measure == "detection_time_p99_s" ? 0.99 : 0.999;
}

}  // namespace

double crashes_together(const scenario::Scenario& scenario) {
  const std::set<NodeId> timed = timed_members(*scenario.team);
  double most = 1;
  for (const world::RandomCrashes& fault : scenario.world.faults.random_crashes) {
    for (const world::Place& place : fault.target.places)
      most = std::max(most, count_among(timed, place.nodes));
  }
  std::map<Duration, double> by_instant;
  for (const world::ScheduledCrash& fault : scenario.world.faults.scheduled_crashes) {
    if (timed.contains(fault.node)) most = std::max(most, ++by_instant[fault.at]);
  }
  return std::min(most, static_cast<double>(watched_at_once(scenario)));
}

double crashes_to_bound(const scenario::Scenario& scenario, const scenario::Target& target) {
  constexpr double kDeviations = 3;  // of the number of crashes in a run
  const double least = std::log((1 - qos::kLevel) / 2) / std::log(deciding_quantile(target));
  return std::ceil(least + kDeviations * std::sqrt(least)) * crashes_together(scenario);
}

double times_for_enough_crashes(const scenario::Scenario& scenario,
                                const scenario::Target& target) {
  const double expected = expected_crashes(scenario);
  return std::max(2.0,
                  std::ceil(crashes_to_bound(scenario, target) / (expected > 0 ? expected : 1)));
}

}  // namespace flatline::sim
