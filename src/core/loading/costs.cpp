#include "loading/costs.hpp"

#include <algorithm>
#include <set>

#include "base/failure.hpp"
#include "base/rates.hpp"
#include "scenario/node_sample.hpp"
#include "sim/uncertainty/duration_statistics.hpp"
#include "sweep/axes.hpp"

namespace flatline::loading {
namespace {

// Per second, for each node that is watched or may come to be.
struct CrashRates {
  double of_nodes = 0;
  double events = 0;  // The nodes of a place crash in one event.
};

CrashRates crashes_among_faults(const scenario::Scenario& scenario) {
  const std::vector<NodeId>& all = scenario.team ? scenario.team->members : scenario.push.from;
  const std::set<NodeId> watched(all.begin(), all.end());
  const auto count_of = [&](std::vector<NodeId> nodes) {
    std::erase_if(nodes, [&](NodeId node) { return !watched.contains(node); });
    return scenario.team ? static_cast<double>(nodes.size()) : count_in_fleet(scenario, nodes);
  };
  const auto mean_s = [](const random::Distribution& of) {
    return sim::DurationStatistics(of).mean_s();
  };
  CrashRates out;
  const double nodes = count_of(all);
  for (const world::RandomCrashes& one : scenario.world.faults.random_crashes) {
    if (one.is_timing_only) continue;
    const double gap_s =
        one.variation.between ? mean_s(*one.variation.between) : one.mean_time_between.seconds();
    const double each = 1 / (gap_s + mean_s(one.down)) / nodes;
    out.of_nodes += each * count_of(one.target.nodes);
    out.events += each * count_of(one.target.nodes);
    for (const world::Place& place : one.target.places) {
      out.of_nodes += each * count_of(place.nodes);
      out.events += each * std::min(1.0, count_of(place.nodes));
    }
  }
  std::set<std::pair<Duration, Duration>> times;
  for (const world::ScheduledCrash& one : scenario.world.faults.scheduled_crashes) {
    if (one.repeat.every.ns == 0 || one.repeat.times != 0 || !watched.contains(one.node)) continue;
    const double each = 1 / one.repeat.every.seconds() / nodes;
    out.of_nodes += each * count_of({one.node});
    if (times.emplace(one.at, one.repeat.every).second) out.events += each;
  }
  return out;
}

CrashRates crashes_in(const scenario::Scenario& scenario, const scenario::Costs& costs) {
  const double given = costs.crashes_per_month.value_or(0) * kOnceAMonth;
  const CrashRates out = given > 0 ? CrashRates{given, given} : crashes_among_faults(scenario);
  if (!(out.of_nodes > 0))
    fail(kUsage,
         "a false alarm is weighed against the time that crashes go undetected, but no watched "
         "node of the scenario crashes again and again; expected how often one node does: "
         "--crashes 1/90d");
  return out;
}

}  // namespace

double costly_crashes(const scenario::Scenario& scenario, const scenario::Costs& costs) {
  const CrashRates rates = crashes_in(scenario, costs);
  return costs.is_of_cluster ? rates.events * static_cast<double>(watched_in_all(scenario))
                             : rates.of_nodes;
}

double negligible_alarms(const scenario::Scenario& scenario, const scenario::Costs& costs) {
  constexpr double kLeast = kOnceAYear / 1000, kLeastCostS = 1e-3;
  const CrashRates rates = crashes_in(scenario, costs);
  const double late =
      (costs.is_of_cluster ? rates.events : rates.of_nodes) * scenario.push.interval.seconds() / 2;
  return std::clamp(late / std::max(kLeastCostS, costs.false_alarm.seconds()), kLeast,
                    kOnceAnHour) /
         kOnceAMonth;
}

void require_costs_fit(const sweep::Plan& plan, const scenario::Costs& costs) {
  costly_crashes(plan.world(0).scenario, costs);
  if (costs.is_of_cluster && summary_of(plan).entries.is_system)
    fail(kUsage,
         "costs per cluster need one entry of \"watch\" for all nodes, but the scenario has "
         "several; expected one entry, or costs per node");
}

}  // namespace flatline::loading
