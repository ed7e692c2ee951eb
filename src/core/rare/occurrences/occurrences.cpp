// Splits a scenario into one world with everything frequent, and short worlds with one occurrence
// of a rare fault. The lengths of each fault are cut into bands, so that long ones get tried too:
//   rate = frequent rate + sum over bands of occurrences a month * false alarms per occurrence
#include "rare/occurrences/occurrences.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/time_units.hpp"
#include "flatline/random/exponential_times.hpp"
#include "flatline/random/part.hpp"
#include "rare/occurrences/random_faults.hpp"

namespace flatline::rare {
namespace {

using random::Distribution;

// A fault that occurs this often in the frequent part needs no worlds of its own.
constexpr double kPlentyOfOccurrences = 4000;
// Lengths are split into a few bands. Each band is at least this factor longer than the one before.
constexpr double kStepOfBands = 1.5;
constexpr double kOfLastBand = 2;       // The open last band spans at least this factor.
constexpr std::size_t kLengths = 1000;  // samples of a band
// The number of samples that stand for the lengths which stay in the frequent part.
constexpr std::size_t kShortLengths = 4096;
constexpr double kFarRarer = 30;  // Bands end this far below the negligible rate.
constexpr Duration kBeyondAnyRun = kLongestTime / 4;
constexpr Duration kLongestGap = kLongestTime / 64;  // a mean, so low that no sample overflows

random::Sampler compiled(const Distribution& distribution) {
  return random::compile(distribution).value();
}

// The nodes that a fault hits in one set of short worlds.
struct FaultVictims {
  std::optional<world::FaultTarget> target;  // nothing: the scenario's own target
  double times = 1;                   // the weight: how many such targets this one stands for
  std::size_t at_once = 1;            // independent occurrences in one world
  bool is_shared = true;              // one occurrence hits all watched nodes
  std::optional<std::size_t> sender;  // the only sender that these worlds keep
};

std::vector<FaultVictims> victims_of(const RandomFault& fault, const scenario::Scenario& scenario) {
  if (fault.is_of_each()) return {{{}, 1, scenario::watched_at_once(scenario), false, {}}};
  const bool cuts = fault.cut_off() != nullptr;
  const world::FaultTarget cut_off{cuts ? *fault.cut_off() : std::vector<NodeId>(), {}};
  const world::FaultTarget* target = cuts ? &cut_off : fault.target();
  if (target == nullptr) return {{}};
  const std::vector<NodeId>& monitors = scenario.push.to;
  const auto watches = [&](NodeId node) {
    return scenario.team || std::find(monitors.begin(), monitors.end(), node) != monitors.end();
  };
  std::vector<FaultVictims> out;
  world::FaultTarget apart{{}, target->stream}, watching = apart;
  for (const NodeId node : target->nodes) (watches(node) ? watching : apart).nodes.push_back(node);
  // A node that watches nobody cannot affect the others' false alarms. So all such nodes are hit in
  // the same worlds.
  if (!apart.nodes.empty()) out.push_back({apart, 1, apart.nodes.size(), false, {}});
  // A node that also watches is simulated as the only sender, if its pause makes it suspect nobody.
  if (!scenario.team && !scenario.push.timers_first && !cuts) {
    const std::vector<NodeId>& from = scenario.push.from;
    for (std::size_t s = 0; s < from.size(); ++s) {
      if (std::find(watching.nodes.begin(), watching.nodes.end(), from[s]) == watching.nodes.end())
        continue;
      const auto count = static_cast<double>(watching.nodes.size());
      watching.nodes = {from[s]};
      out.push_back({watching, count / static_cast<double>(from.size()), 1, false, s});
      break;
    }
    watching.nodes.clear();
  }
  // Among the other watchers, a few nodes stand for each group. They are so few that their faults
  // do not interact.
  std::map<std::string, std::vector<NodeId>> groups;
  for (const NodeId node : watching.nodes) {
    const std::string name = scenario.world.cluster.name(node);
    groups[name.substr(0, name.rfind('/'))].push_back(node);
  }
  for (const auto& [group, nodes] : groups) {
    const std::size_t few = at_once_among(nodes.size());
    watching.nodes.assign(nodes.begin(), nodes.begin() + static_cast<std::ptrdiff_t>(few));
    const double times = static_cast<double>(nodes.size()) / static_cast<double>(few);
    out.push_back({watching, times, 1, true, std::nullopt});
  }
  for (const world::Place& place : target->places)
    out.push_back({world::FaultTarget{{}, target->stream, {place}}, 1, 1, true, {}});
  return out;
}

// A range of lengths, given by the survival function: `most` at its start and `least` at its end.
struct BandOfLengths {
  double most = 1, least = 0;
  double step = kStepOfBands;  // its longest length over its shortest, if it has an end
};

std::vector<BandOfLengths> bands_of(const random::Sampler& length, double most, double negligible,
                                    const SplitOptions& scope) {
  std::vector<BandOfLengths> out;
  if (most <= negligible) return out;
  const auto at = [&](double above) {
    return static_cast<double>(
        random::longest_between(length, std::min(1.0, above * (1 + 1e-9)), above * (1 - 1e-9), 1)
            .values.front());
  };
  const double step = std::max(
      kStepOfBands,
      std::pow(at(std::max(negligible, 1e-12)) / std::max(1.0, at(most)), 1.0 / scope.bands));
  while (most > negligible) {
    const Duration next{static_cast<std::int64_t>(std::min(at(most) * step, 1e18))};
    double least = random::share_above(length, next);
    if (least <= negligible) least = 0;
    if (least >= most) least = most / 2;  // the distribution has an atom here
    out.push_back({most, least, step});
    most = least;
  }
  return out;
}

class ScenarioSplitter {
 public:
  ScenarioSplitter(const scenario::Scenario& scenario, const SplitOptions& scope)
      : scenario_(scenario),
        scope_(scope),
        nodes_(static_cast<double>(scenario::watched_at_once(scenario))),
        parts_{scenario, {}} {}

  SplitScenario split() {
    scenario::Scenario original = scenario_;
    const std::vector<RandomFault> faults = random_faults_of(original.world);
    for (std::size_t t = faults.size(); t-- > 0;) split(faults[t], t);
    return std::move(parts_);
  }

 private:
  void split(const RandomFault& fault, std::size_t number) {
    const double cycle_s = fault.cycle_s();
    const std::vector<FaultVictims> struck = victims_of(fault, scenario_);
    double all = 0;
    for (const FaultVictims& one : struck) all += one.times * static_cast<double>(one.at_once);
    // The number of occurrences that the frequent part would have.
    const double seen = all * scope_.node_seconds / nodes_ / cycle_s;
    const auto components = random::plain_parts(fault.length());
    double frequent_share = 0;  // of the shortest occurrences, which the frequent part covers
    if (!scenario_.team && components.size() == 1 && fault.comes_evenly() &&
        seen > kPlentyOfOccurrences) {
      const random::Sampler length = compiled(components.front().of);
      if (length.min_ns() == length.max_ns()) return;
      frequent_share = 1 - kPlentyOfOccurrences / seen;
    }
    Distribution kept;  // the lengths that stay in the frequent part
    double share_kept = 0;
    for (const auto& component : components) {
      const random::Sampler length = compiled(component.of);
      const double longer =
          std::min(1 - frequent_share, random::share_above(length, scope_.shortest));
      if (!scenario_.team && longer < 1) {
        const double share = component.weight * (1 - longer);
        kept.mixture.push_back({share, random::longest_between(length, 1, longer, kShortLengths)});
        share_kept += share;
      }
      const double monthly = units::kSecondsPerMonth / cycle_s * component.weight;
      for (const FaultVictims& one : struck) {
        const double each = monthly * one.times * static_cast<double>(one.at_once) / nodes_;
        ++kind_;
        const double negligible = scope_.rarest / std::max(each, 1e-12) / kFarRarer;
        for (const BandOfLengths& band : bands_of(length, longer, negligible, scope_))
          add(number, one, length, band, monthly * one.times * (band.most - band.least));
      }
    }
    const RandomFault calm = random_faults_of(parts_.calm.world)[number];
    if (cycle_s >= share_kept * kLongestGap.seconds()) return calm.remove();
    kept.family = random::Family::mixture;
    if (kept.mixture.size() == 1) kept = Distribution(kept.mixture.front().of);
    const double gap_s = cycle_s / share_kept - compiled(kept).mean_seconds();
    calm.set(random::exponential_law(Duration{static_cast<std::int64_t>(gap_s * 1e9)}), kept);
  }

  void add(std::size_t number, const FaultVictims& struck, const random::Sampler& length,
           const BandOfLengths& band, double monthly) {
    Distribution lengths = random::longest_between(length, band.most, band.least, kLengths);
    const std::int64_t shortest = *std::min_element(lengths.values.begin(), lengths.values.end());
    // The last band is open. Its lengths are capped, because a still longer fault changes nothing.
    if (band.least == 0) {
      const double end = static_cast<double>(std::max<std::int64_t>(1, shortest)) *
                         std::max(kOfLastBand, band.step);
      for (std::int64_t& value : lengths.values)
        value = std::min(value, static_cast<std::int64_t>(std::min(end, 1e18)));
    }
    const auto [least, most] = std::minmax_element(lengths.values.begin(), lengths.values.end());
    const Duration longest{*most}, spread{*most - *least};
    OccurrenceWorlds out{scenario_, scope_.warm_up, monthly, struck.is_shared,
                         longest,   kind_,          number};
    const Duration lasts = scope_.phases + longest + scope_.patience;
    // The gap before a second occurrence is as long as the warm-up. It must reach beyond the run.
    out.warm_up = std::max(out.warm_up, scope_.phases + spread + scope_.patience);
    const RandomFault fault = random_faults_of(out.scenario.world)[number];
    fault.set(any_time_between(out.warm_up, out.warm_up + scope_.phases), lengths);
    if (fault.cut_off() != nullptr) {
      *fault.cut_off() = struck.target->nodes;
    } else if (struck.target) {
      *fault.target() = *struck.target;
    }
    if (struck.sender) {
      protocol::PushSettings& push = out.scenario.push;
      push.from = {push.from[*struck.sender]};
      if (!push.hearers.empty()) push.hearers = {push.hearers[*struck.sender]};
    }
    for (auto& crashes : out.scenario.world.faults.random_crashes)
      crashes.variation = {Distribution::constant(kBeyondAnyRun), {}, {}};
    out.scenario.duration = lasts;
    const double worlds = std::ceil(scope_.strikes / static_cast<double>(struck.at_once));
    out.scenario.replications =
        std::max(worlds_at_least(scenario_), static_cast<std::uint32_t>(worlds));
    parts_.rare.push_back(std::move(out));
  }

  const scenario::Scenario& scenario_;
  const SplitOptions& scope_;
  double nodes_;
  SplitScenario parts_;
  std::size_t kind_ = 0;
};

}  // namespace

random::Distribution any_time_between(Duration from, Duration to) {
  Distribution distribution;
  distribution.family = random::Family::uniform;
  distribution.value = from;
  distribution.second = to;
  return distribution;
}

std::size_t at_once_among(std::size_t members) {
  constexpr std::size_t kOutOf = 30;
  return std::max<std::size_t>(1, members / kOutOf);
}

std::uint32_t worlds_at_least(const scenario::Scenario& scenario) {
  constexpr std::uint32_t kUsual = 20, kOfMany = 4;
  constexpr std::size_t kMany = 100;
  return scenario.team && scenario.team->members.size() > kMany ? kOfMany : kUsual;
}

SplitScenario split_scenario(const scenario::Scenario& scenario, const SplitOptions& scope) {
  return ScenarioSplitter(scenario, scope).split();
}

}  // namespace flatline::rare
