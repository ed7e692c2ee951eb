// Each fault that several nodes share is simulated alone, with its occurrences close together.

#include "conclusion/incidents.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "conclusion/node_groups.hpp"
#include "conclusion/worsening.hpp"
#include "flatline/base/evenly.hpp"
#include "flatline/base/holds.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/report/rates.hpp"
#include "flatline/results/judged_state.hpp"
#include "flatline/world/fault_list.hpp"
#include "scenario/node_sample.hpp"
#include "sim/uncertainty/duration_statistics.hpp"

namespace flatline::study {
namespace {

constexpr std::size_t kFewestOfIncident = 3, kNodesOfTrial = 8, kMostPlaces = 6;

// The watched nodes with a pair that has one end in `a`, and the other one in `b` if that is given.
std::vector<NodeId> watched_across(const protocol::PushSettings& push, const std::vector<NodeId>& a,
                                   const std::vector<NodeId>& b = {}) {
  const std::set<NodeId> in_a(a.begin(), a.end()), in_b(b.begin(), b.end());
  const auto crosses = [&](NodeId one, NodeId other) {
    return in_a.contains(one) && (b.empty() || in_b.contains(other));
  };
  std::vector<NodeId> out;
  for (std::size_t s = 0; s < push.from.size(); ++s) {
    const auto is_struck = [&](NodeId monitor) {
      return crosses(push.from[s], monitor) || crosses(monitor, push.from[s]);
    };
    if (std::ranges::any_of(push.monitors_of(s), is_struck)) out.push_back(push.from[s]);
  }
  return out;
}

// A world whose only fault strikes one place.
struct SharedFault {
  sweep::World world;
  std::vector<NodeId> struck;
  double places = 1;  // that it stands for
};

std::vector<SharedFault> places_of_fault(sweep::World world, std::size_t number) {
  const auto all = list_of(world.scenario.world.faults);
  for (std::size_t other = all.size(); other-- > 0;) {
    if (other != number) all[other].remove();
  }
  const auto fault = list_of(world.scenario.world.faults).front();
  const protocol::PushSettings& push = world.scenario.push;
  const auto& partitions = world.scenario.world.faults.random_partitions;
  if (!fault.silences() || (!partitions.empty() && partitions.front().each)) return {};
  if (fault.sides != nullptr)
    return {{world, watched_across(push, fault.sides->a, fault.sides->b)}};
  if (fault.together != nullptr) return {{world, watched_across(push, *fault.together)}};
  std::vector<world::FaultTarget> targets;
  for (const world::Place& place : fault.target->places)
    targets.push_back({{}, fault.target->stream, {place}});
  for (const NodeId node : fault.target->nodes) {
    if (holds(push.to, node)) targets.push_back({{node}, fault.target->stream});
  }
  const std::vector<std::size_t> some = evenly(targets.size(), kMostPlaces);
  std::vector<SharedFault> out;
  for (const std::size_t t : some) {
    const world::FaultTarget& own = *fault.target = targets[t];
    out.push_back({world,
                   watched_across(push, own.places.empty() ? own.nodes : own.places[0].nodes),
                   static_cast<double>(targets.size()) / static_cast<double>(some.size())});
  }
  return out;
}

// For each burst of false alarms with one of these causes, the number of its nodes. Ascending.
std::vector<std::size_t> burst_sizes(const sweep::World& world, const std::string& state,
                                     const std::vector<qos::Cause>& causes, Duration apart) {
  constexpr std::size_t kMostAlarms = 200'000;
  const std::vector<sim::JudgedRow> rows = sweep::judged_rows(world);
  std::vector<std::string> states;
  states.reserve(rows.size());
  for (const sim::JudgedRow& row : rows) states.emplace_back(name_of(row.state));
  const sim::PreparedWorld prepared(world.scenario, world.warm_up, kMostAlarms, false);
  std::vector<qos::Mistake> alarms =
      sim::run_steered(prepared, {world.cells.front().judged},
                       {0, 0, world.scenario.push.from.size()}, nullptr)
          .first_mistakes.of(rows[results::judged_state(states, state).value_or(0)].tallied);
  if (alarms.size() >= kMostAlarms) return {};
  std::erase_if(alarms, [&](const qos::Mistake& alarm) { return !holds(causes, alarm.cause); });
  std::vector<std::size_t> sizes;
  std::set<NodeId> nodes;
  for (std::size_t i = 0; i < alarms.size(); ++i) {
    nodes.insert(alarms[i].monitored);
    if (i + 1 < alarms.size() && alarms[i + 1].start - alarms[i].start < apart) continue;
    sizes.push_back(nodes.size());
    nodes.clear();
  }
  std::ranges::sort(sizes);
  return sizes;
}

std::optional<report::Incident> count_incidents(SharedFault shared, const std::string& state,
                                                double detection_s, double most_heartbeats) {
  constexpr double kFirstOccurrences = 300, kMore = 4, kRestInWaits = 6;
  constexpr std::size_t kFewest = 20, kEnough = 150;
  scenario::Scenario& scenario = shared.world.scenario;
  const double in_fleet = count_in_fleet(scenario, shared.struck);
  if (in_fleet < kFewestOfIncident || shared.struck.size() < 2) return std::nullopt;
  std::vector<NodeId> sample;
  for (const std::size_t i : evenly(shared.struck.size(), kNodesOfTrial))
    sample.push_back(shared.struck[i]);
  watch_only(scenario, sample);
  const Worsening kind = worsenings_of(scenario).front();
  const auto fault = list_of(scenario.world.faults).front();
  const double length_s = sim::DurationStatistics(*kind.silence).mean_s();
  const double cycle_s = 1 / (kind.monthly * report::kOnceAMonth) + (fault.at ? 0 : length_s);
  // Before the next occurrence, TCP has to retry and the detector has to forget.
  const sim::JudgedSetting& judged = shared.world.cells.front().judged;
  const Duration memory = scenario.push.interval * samples_wanted(*judged.info, judged.setting);
  const double apart_s = kRestInWaits * (detection_s + length_s);
  const double rest_s = std::min(apart_s + memory.seconds(), cycle_s);
  const double tried_s = fault.at ? cycle_s : rest_s + length_s;
  if (!(cycle_s >= apart_s && tried_s < kLongestTime.seconds())) return std::nullopt;
  const auto time = [](double seconds) { return Duration{std::llround(seconds * 1e9)}; };
  if (!fault.at) *fault.variation = {random::Distribution::constant(time(rest_s)), {}, {}};
  scenario.replications = 1;
  const double most =
      std::min(most_heartbeats / static_cast<double>(sim::heartbeats_of(scenario, time(tried_s))),
               kLongestTime.seconds() / 2 / tried_s);
  if (most < kFewest) return std::nullopt;
  std::vector<std::size_t> sizes;
  double occurrences = kFirstOccurrences / kMore;
  do {
    occurrences = std::min(most, kMore * occurrences);
    scenario.duration = fault.at.value_or(Duration{}) + time(occurrences * tried_s);
    sizes = burst_sizes(shared.world, state, kind.causes, time(rest_s / 2));
    std::erase(sizes, 1);
  } while (sizes.size() < kEnough && occurrences < most);
  if (sizes.size() < kFewest) return std::nullopt;
  const std::size_t median = sizes[sizes.size() / 2];
  std::erase_if(sizes, [&](std::size_t size) { return 2 * size < median; });
  return report::Incident{
      kind.trouble, shared.places * static_cast<double>(sizes.size()) / occurrences / cycle_s,
      in_fleet * static_cast<double>(median) / static_cast<double>(sample.size())};
}

}  // namespace

std::optional<report::Incident> incident_in(const sweep::World& world, const std::string& state,
                                            double detection_s, double monthly) {
  constexpr double kHeartbeats = 6e6, kPings = 1e6, kNotableShare = 0.2;
  constexpr std::size_t kMostFaults = 32;
  if (!are_pairs_independent(world.scenario) || !std::isfinite(detection_s)) return std::nullopt;
  sweep::World steady = world;
  steady.scenario = rare::steady_part(world.scenario);
  const std::size_t faults = list_of(steady.scenario.world.faults).size();
  std::vector<SharedFault> shared;
  for (std::size_t f = 0; f < faults && faults <= kMostFaults; ++f) {
    for (SharedFault& one : places_of_fault(steady, f)) shared.push_back(std::move(one));
  }
  const double heartbeats = world.scenario.push.asks ? kPings : kHeartbeats;
  std::vector<report::Incident> all;
  for (const SharedFault& one : shared) {
    if (auto own = count_incidents(one, state, detection_s,
                                   heartbeats / static_cast<double>(shared.size())))
      all.push_back(*std::move(own));
  }
  if (all.empty()) return std::nullopt;
  const auto alarms = [](const report::Incident& one) { return one.per_second * one.nodes; };
  report::Incident out = *std::ranges::max_element(all, {}, alarms);
  out.per_second = 0;
  for (const report::Incident& one : all) {
    if (one.faults == out.faults && 2 * one.nodes >= out.nodes) out.per_second += one.per_second;
  }
  const auto watched = static_cast<double>(watched_in_all(world.scenario));
  out.has_all_nodes = std::round(out.nodes) == watched;
  if (std::round(out.nodes) < kFewestOfIncident ||
      alarms(out) < kNotableShare * watched * monthly * report::kOnceAMonth)
    return std::nullopt;
  return out;
}

}  // namespace flatline::study
