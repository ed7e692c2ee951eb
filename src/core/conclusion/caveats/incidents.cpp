// Measures incidents, in which one fault causes false alarms for many nodes at once. Each shared
// fault is simulated alone on a sample of the nodes, with the gaps between its occurrences
// shortened. The false alarms of one occurrence form a burst. The rate of incidents is
//   places * (bursts of typical size / simulated occurrences) / real time between occurrences.
#include "conclusion/caveats/incidents.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "base/budgets.hpp"
#include "base/evenly.hpp"
#include "base/rates.hpp"
#include "conclusion/trials/node_groups.hpp"
#include "conclusion/trials/rerun.hpp"
#include "conclusion/trials/worsening.hpp"
#include "rare/one_offs.hpp"
#include "scenario/node_sample.hpp"
#include "sim/uncertainty/duration_statistics.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::conclusion {
namespace {

constexpr std::size_t kFewestOfIncident = 3;  // Two nodes can have alarms together by chance.

// For each node of a trial, the number of nodes that it stands for.
using Weights = std::map<NodeId, double>;

// Watches about `count` of the struck nodes, and some of each group.
Weights watch_sample(SharedFault& shared, std::size_t count) {
  scenario::Scenario& scenario = shared.world.scenario;
  Weights in_fleet, sample;
  for (const NodeId node : shared.struck) in_fleet[node] = weight_of(scenario, node);
  watch_only(scenario, shared.struck);
  std::vector<std::vector<NodeId>> groups = unlike_groups(scenario);
  if (groups.empty()) groups = {shared.struck};
  std::vector<NodeId> watched;
  for (const std::vector<NodeId>& group : groups) {
    double all = 0;
    for (const NodeId node : group) all += in_fleet[node];
    const std::vector<std::size_t> some = evenly(group.size(), (count - 1) / groups.size() + 1);
    for (const std::size_t i : some)
      sample[watched.emplace_back(group[i])] = all / static_cast<double>(some.size());
  }
  watch_only(scenario, watched);
  return sample;
}

// The false alarms of one occurrence of a fault.
struct Burst {
  double nodes = 0;      // of the fleet
  double heaviest = 0;   // the largest weight among them
  bool has_all = false;  // nodes of the sample

  // One node of a sample may stand for many, so a few of them do not tell the size.
  [[nodiscard]] bool is_measured() const {
    constexpr double kFewestSampled = 3.5, kFewestOfAll = 2.5;
    return heaviest == 1 || nodes > (has_all ? kFewestOfAll : kFewestSampled) * heaviest;
  }
};

// Keeps the false alarms with one of these causes, and those near them that had a further cause,
// such as a heartbeat that was lost just before the fault.
void keep_alarms_of(const std::vector<qos::Cause>& causes, Duration near,
                    std::vector<qos::Mistake>& alarms) {
  std::set<SimInstant> own;
  for (const qos::Mistake& alarm : alarms) {
    if (std::ranges::contains(causes, alarm.cause)) own.insert(alarm.start);
  }
  std::erase_if(alarms, [&](const qos::Mistake& alarm) {
    if (alarm.cause != qos::Cause::combination) return !std::ranges::contains(causes, alarm.cause);
    const auto next = own.lower_bound(alarm.start - near);
    return next == own.end() || *next > alarm.start + near;
  });
}

// The bursts of false alarms with one of these causes, by rising size.
std::vector<Burst> bursts_in(const sweep::World& world, const Weights& weights,
                             const std::string& state, const std::vector<qos::Cause>& causes,
                             Duration near, Duration apart) {
  constexpr std::size_t kMostAlarms = 200'000;
  const std::vector<sim::JudgedRow> rows = sweep::judged_rows(world);
  const auto state_of = [](const sim::JudgedRow& row) { return name_of(row.state); };
  const sim::PreparedWorld prepared(world.scenario, world.warm_up, kMostAlarms, false);
  std::vector<qos::Mistake> alarms =
      sim::run_steered(prepared, {world.cells.front().judged},
                       {0, 0, world.scenario.push.from.size()}, nullptr)
          .first_mistakes.of(row_in_state(rows, state, state_of).tallied);
  if (alarms.size() >= kMostAlarms) return {};
  keep_alarms_of(causes, near, alarms);
  std::vector<Burst> bursts;
  std::set<NodeId> nodes;
  for (std::size_t i = 0; i < alarms.size(); ++i) {
    nodes.insert(alarms[i].monitored);
    if (i + 1 < alarms.size() && alarms[i + 1].start - alarms[i].start < apart) continue;
    Burst& burst = bursts.emplace_back(Burst{.has_all = nodes.size() == weights.size()});
    for (const NodeId node : std::exchange(nodes, {})) {
      burst.nodes += weights.at(node);
      burst.heaviest = std::max(burst.heaviest, weights.at(node));
    }
  }
  std::ranges::stable_sort(bursts, {}, &Burst::nodes);
  return bursts;
}

// The burst that the median false alarm belongs to. REQUIRES: there is one.
Burst typical_burst(const std::vector<Burst>& bursts) {
  double left = 0;
  for (const Burst& burst : bursts) left += burst.nodes / 2;
  return *std::ranges::find_if(bursts, [&](const Burst& one) { return (left -= one.nodes) <= 0; });
}

// Unlike rare::time_of(), this rounds to the nearest nanosecond and has no upper limit.
Duration rounded_duration(double seconds) {
  return Duration{std::llround(seconds * 1e9)};
}

// Leaves out the lengths of a fault below `least_s`, and cuts off those above `most_s`. Returns the
// share of the occurrences that is left.
double narrow_lengths(const world::FaultIn<world::Faults>& fault, double least_s, double most_s) {
  constexpr std::uint64_t kValues = 1 << 16, kStep = UINT64_MAX / kValues, kFewestLeft = 1000;
  const Duration most = rounded_duration(most_s);
  if (fault.set_length != nullptr) {
    *fault.set_length = std::min(*fault.set_length, most);
    return 1;
  }
  const random::Sampler sample = random::compile(*fault.length).value();
  std::vector<std::int64_t> values(kValues);
  for (std::uint64_t i = 0; i < kValues; ++i)
    values[i] = std::min(sample(i * kStep + kStep / 2), most.ns);
  std::ranges::sort(values);
  values.erase(values.begin(),
               std::min(std::ranges::lower_bound(values, rounded_duration(least_s).ns),
                        values.end() - kFewestLeft));
  *fault.length = {};
  fault.length->family = random::Family::empirical;
  fault.length->values = std::move(values);
  return static_cast<double>(fault.length->values.size()) / kValues;
}

// The only fault of a world, after its occurrences were moved together.
struct CompressedFault {
  Worsening kind;
  double cycle_s = 0, short_cycle_s = 0;  // from one occurrence to the next
  double rest_s = 0;
  double share = 1;  // of the occurrences that are long enough to be simulated
  Duration first{};
};

// Empty if the occurrences are too frequent to be told apart.
std::optional<CompressedFault> compress_gaps(sweep::World& world, double detection_s) {
  constexpr double kRestInWaits = 6, kLongestInWaits = 10, kShorter = 1.25;
  constexpr std::int64_t kSpareIntervals = 2;
  scenario::Scenario& scenario = world.scenario;
  CompressedFault out{worsenings_of(scenario).front()};
  if (!out.kind.silence) return std::nullopt;
  const auto fault = list_of(scenario.world.faults).front();
  // Leaving out its short occurrences would let all nodes stall for long together.
  if (fault.has_own_lengths) return std::nullopt;
  const double whole_s = sim::DurationStatistics(*out.kind.silence).mean_s();
  out.cycle_s = 1 / (out.kind.monthly * kOnceAMonth) + (fault.at ? 0 : whole_s);
  const sim::JudgedSetting& judged = world.cells.front().judged;
  const Duration interval = scenario.push.interval;
  // A cut or pause much shorter than a fixed timeout gives up no node, although TCP can double the
  // silence. Other detectors have no such bound.
  const bool is_plain =
      (fault.kind == world::FaultKind::stall || fault.kind == world::FaultKind::partition) &&
      judged.info->name == "fixed_timeout" && !scenario.push.asks && !scenario.world.reconnect;
  const double least_s =
      is_plain
          ? (std::get<Duration>(*judged.setting.front()) - interval * kSpareIntervals).seconds() /
                (has_tcp(scenario.world) ? 2 * kShorter : kShorter)
          : 0;
  out.share = narrow_lengths(fault, least_s, kLongestInWaits * detection_s);
  const double length_s = fault.length != nullptr ? sim::DurationStatistics(*fault.length).mean_s()
                                                  : fault.set_length->seconds();
  // Before the next occurrence, TCP has to retry and the detector has to forget.
  const double apart_s = kRestInWaits * (detection_s + length_s);
  const Duration memory = interval * samples_wanted(*judged.info, judged.setting);
  out.rest_s = std::min(apart_s + memory.seconds(), out.cycle_s);
  out.short_cycle_s = out.rest_s + length_s;
  if (!(out.cycle_s >= apart_s && out.short_cycle_s < kLongestTime.seconds())) return std::nullopt;
  if (fault.at) {
    // Only whole intervals go, so each occurrence keeps its place between two heartbeats.
    Duration& every = fault.repeat->every;
    every -= interval * std::max<std::int64_t>(
                            0, (every - rounded_duration(out.short_cycle_s)).ns / interval.ns);
    out.short_cycle_s = every.seconds();
    out.first = *fault.at;
  } else {
    *fault.variation = {random::Distribution::constant(rounded_duration(out.rest_s)), {}, {}};
  }
  scenario.replications = 1;
  return out;
}

std::optional<Incident> count_incidents(SharedFault shared, const std::string& state,
                                        double detection_s, double most_heartbeats) {
  constexpr double kFirstOccurrences = 300, kMore = 4;
  constexpr std::size_t kFewest = 20, kEnough = 150, kFewNodes = 8, kManyNodes = 64;
  if (count_in_fleet(shared.world.scenario, shared.struck) < kFewestOfIncident) return std::nullopt;
  const std::optional<CompressedFault> fault = compress_gaps(shared.world, detection_s);
  if (!fault) return std::nullopt;
  std::optional<Incident> out;
  for (const std::size_t nodes : {kFewNodes, kManyNodes}) {
    SharedFault trial = shared;
    const Weights weights = watch_sample(trial, nodes);
    scenario::Scenario& scenario = trial.world.scenario;
    const auto each = sim::heartbeats_of(scenario, rounded_duration(fault->short_cycle_s));
    const double most = std::min(most_heartbeats / static_cast<double>(each),
                                 kLongestTime.seconds() / 2 / fault->short_cycle_s);
    if (most < kFewest) break;
    std::vector<Burst> bursts;
    double occurrences = kFirstOccurrences / kMore;
    do {
      occurrences = std::min(most, kMore * occurrences);
      scenario.duration = fault->first + rounded_duration(occurrences * fault->short_cycle_s);
      bursts = bursts_in(trial.world, weights, state, fault->kind.causes,
                         rounded_duration(detection_s), rounded_duration(fault->rest_s / 2));
    } while (bursts.size() < kEnough && occurrences < most);
    if (bursts.size() < kFewest) break;
    const Burst typical = typical_burst(bursts);
    if (!typical.is_measured() && weights.size() < shared.struck.size()) continue;
    const std::size_t smaller = std::erase_if(bursts, [&](const Burst& one) {
      return typical.has_all ? !one.has_all : 2 * one.nodes < typical.nodes;
    });
    if (!typical.is_measured() || bursts.size() < kFewest) break;
    out = Incident{fault->kind.name,
                   shared.places * fault->share * static_cast<double>(bursts.size()) / occurrences /
                       fault->cycle_s,
                   bursts[bursts.size() / 2].nodes};
    // Where sizes vary, a fault takes all of a few nodes more often than all of many.
    if (!typical.has_all || smaller * kFewNodes < bursts.size() ||
        weights.size() == shared.struck.size())
      break;
  }
  return out;
}

// Adds the rates of the incidents that have the faults and the size of `own`.
Incident sum_of_similar(Incident own, const std::vector<Incident>& all, double watched) {
  constexpr double kSameSize = 1.2;
  const auto has_all = [&](const auto& one) { return std::round(one.nodes) == watched; };
  own.has_all_nodes = has_all(own);
  own.per_second = 0;
  double alarms = 0;
  for (const Incident& one : all) {
    if (one.faults != own.faults || has_all(one) != own.has_all_nodes ||
        std::max(one.nodes / own.nodes, own.nodes / one.nodes) > kSameSize)
      continue;
    own.per_second += one.per_second;
    alarms += one.per_second * one.nodes;
  }
  own.nodes = alarms / own.per_second;
  return own;
}

}  // namespace

std::optional<Incident> incident_in(const sweep::World& world, const std::string& state,
                                    double detection_s, double monthly) {
  // Incidents with a smaller share of all false alarms would not change a reader's decision.
  constexpr double kNotableShare = 0.2, kMostNoise = 2;
  constexpr std::size_t kMostFaults = 32;
  if (!are_pairs_independent(world.scenario) || !std::isfinite(detection_s)) return std::nullopt;
  sweep::World steady = world;
  steady.scenario = rare::steady_part(world.scenario);
  const std::size_t faults = list_of(steady.scenario.world.faults).size();
  std::vector<SharedFault> shared;
  for (std::size_t f = 0; f < faults && faults <= kMostFaults; ++f) {
    for (SharedFault& one : places_of_fault(steady, f)) shared.push_back(std::move(one));
  }
  const double heartbeats =
      world.scenario.push.asks ? budget::kIncidentPings : budget::kIncidentHeartbeats;
  std::vector<Incident> all;
  for (const SharedFault& one : shared) {
    if (auto own = count_incidents(one, state, detection_s,
                                   heartbeats / static_cast<double>(shared.size())))
      all.push_back(*std::move(own));
  }
  if (all.empty()) return std::nullopt;
  const auto alarms = [](const Incident& one) { return one.per_second * one.nodes; };
  const auto watched = static_cast<double>(watched_in_all(world.scenario));
  Incident out;
  for (const Incident& one : all) {
    if (Incident sum = sum_of_similar(one, all, watched); alarms(sum) > alarms(out))
      out = std::move(sum);
  }
  const double share = alarms(out) / (watched * monthly * kOnceAMonth);
  // A rate of pairs is the average over the monitors, which may have their incidents one by one.
  const auto most = static_cast<double>(world.scenario.push.most_monitors());
  if (std::round(out.nodes) < kFewestOfIncident || share < kNotableShare ||
      share > kMostNoise * most)
    return std::nullopt;
  // An estimate of all false alarms is more precise than this count of a part of them.
  if (world.scenario.down_to) out.per_second *= std::min(1.0, most / share);
  return out;
}

}  // namespace flatline::conclusion
