#include "sim/uncertainty/knowledge.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "flatline/sim/run.hpp"
#include "sim/uncertainty/affected_pairs.hpp"
#include "sim/uncertainty/team_crashes.hpp"
#include "sim/uncertainty/troubles.hpp"
#include "world/fault_list.hpp"
#include "world/own_cuts.hpp"

namespace flatline::sim {
namespace {

using Nodes = AffectedPairs::Nodes;

// The most of them that anything said so far can strike all at once.
class Together {
 public:
  Together(const scenario::Scenario& scenario, AffectedPairs::What what)
      : scenario_(scenario), watched_(scenario, what) {}

  [[nodiscard]] double most() const { return most_; }
  void add(double pairs) { most_ = std::max(most_, pairs); }

  void add_faults() {
    std::map<Duration, Nodes> crashed_at;
    for (const auto& fault : list_of(scenario_.world.faults)) {
      if (fault.node != nullptr) crashed_at[*fault.at].push_back(*fault.node);
      if (fault.together != nullptr) strike(fault.kind, *fault.together);
      if (cuts_each(scenario_.world.faults, fault.sides)) {
        for (const double pairs : watched_.between_each(*fault.sides)) add(pairs);
      } else if (fault.sides != nullptr) {
        add(watched_.between(*fault.sides));
      }
      if (fault.target == nullptr) continue;
      for (const NodeId each : fault.target->nodes) strike(fault.kind, {each});
      for (const auto& place : fault.target->places) strike(fault.kind, place.nodes);
    }
    for (const auto& [at, nodes] : crashed_at) strike(world::FaultKind::crash, nodes);
  }

  // Links that share a queue or the state of their bursts.
  void add_links() {
    std::map<std::string, double> shared;
    const auto add_rule = [&](const world::LinkRule& rule, double pairs) {
      if (rule.queue && !rule.queue->shared.empty()) shared["queue/" + rule.queue->shared] += pairs;
      if (rule.loss && rule.loss->bursts && !rule.loss->bursts->shared.empty())
        shared["loss/" + rule.loss->bursts->shared] += pairs;
    };
    add_rule(scenario_.world.default_link,
             watched_.between(scenario_.push.from, scenario_.push.to));
    for (const world::LinkRule& rule : scenario_.world.links) {
      const auto direction = rule.both_ways ? world::Direction::both : world::Direction::a_to_b;
      add_rule(rule, watched_.between({rule.from, rule.to, direction}));
    }
    for (const auto& [name, pairs] : shared) add(pairs);
  }

 private:
  void strike(world::FaultKind kind, const Nodes& nodes) {
    using Kind = world::FaultKind;
    if (kind == Kind::gray_failure) return;
    // A monitor that reads what has come before its timers run errs through no stall of its own.
    const bool monitors_err = kind == Kind::overload || kind == Kind::clock_step ||
                              (kind == Kind::stall && scenario_.push.timers_first);
    add((kind == Kind::clock_step ? 0 : watched_.watched(nodes)) +
        (monitors_err ? watched_.watching(nodes) : 0));
  }

  const scenario::Scenario& scenario_;
  AffectedPairs watched_;
  double most_ = 1;
};

// How far back a detector looks.
double window_s(const scenario::JudgedSetting& judged, Duration interval) {
  return interval.seconds() *
         static_cast<double>(detect::samples_wanted(*judged.info, judged.setting));
}

// "45d", not "45d1h": the smallest unit of two digits or more is enough.
std::string roughly(double time_s) {
  double unit_s = 1;
  for (const double larger_s : {60., 3600., 86400.})
    if (time_s >= 10 * larger_s) unit_s = larger_s;
  return format_duration(seconds(std::llround(time_s / unit_s) * std::llround(unit_s)));
}

}  // namespace

qos::Knowledge knowledge_of(const scenario::Scenario& scenario) {
  const auto together = [&](AffectedPairs::What what) {
    Together all(scenario, what);
    // One that is held dead is so by all others.
    if (scenario.team && what == AffectedPairs::What::pairs)
      all.add(static_cast<double>(scenario.team->members.size()) - 1);
    all.add_faults();
    all.add_links();
    return all.most();
  };
  qos::Knowledge knowledge;
  knowledge.together = together(AffectedPairs::What::pairs);
  knowledge.nodes_together = together(AffectedPairs::What::nodes);
  if (scenario.team) knowledge.crashes_together = crashes_together(scenario);
  if (scenario.evidence) knowledge.record = scenario.evidence->worth;
  for (NamedTrouble& each : troubles_of(scenario))
    knowledge.troubles.push_back(std::move(each.trouble));
  return knowledge;
}

qos::Knowledge knowledge_of(const scenario::Scenario& scenario,
                            const std::vector<scenario::JudgedSetting>& settings) {
  qos::Knowledge knowledge = knowledge_of(scenario);
  for (const JudgedRow& row : rows_of(settings, has_several_monitors(scenario.push))) {
    std::vector<double>& windows = knowledge.windows_s;
    windows.resize(std::max(windows.size(), row.tallied + 1));
    // A guard remembers a pause of the monitor for the time of its hold.
    const std::optional<detect::PauseGuard>& guard = settings[row.setting].guard;
    windows[row.tallied] = window_s(settings[row.setting], scenario.push.interval) +
                           (guard ? guard->hold.seconds() : 0);
  }
  return knowledge;
}

bool pauses_a_monitor(const scenario::Scenario& scenario) {
  const random::StreamFactory streams(scenario.seed, 0);
  const world::Truth truth(scenario.world, streams, {}, {scenario.duration.ns});
  return std::ranges::any_of(scenario.push.to, [&](NodeId node) { return !truth.stalls(node).empty(); });
}

Duration period_of_timetable(const scenario::Scenario& scenario) {
  constexpr Duration kLongest = days(1000);
  Duration longest{}, common = nanoseconds(1);
  for (const auto& fault : list_of(scenario.world.faults)) {
    if (!fault.at || fault.repeat->every.ns == 0 || fault.repeat->times != 0) continue;
    const Duration every = fault.repeat->every;
    longest = std::max(longest, every);
    const std::int64_t times = every.ns / std::gcd(every.ns, common.ns);
    common = common > kLongest / times ? kLongestTime : common * times;
  }
  return common > kLongest || longest.ns == 0 ? longest : common;
}

Duration fair_duration(const scenario::Scenario& scenario) {
  constexpr double kCycles = 4;
  double needed_s = period_of_timetable(scenario).seconds();
  for (const NamedTrouble& each : troubles_of(scenario))
    needed_s = std::max({needed_s, kCycles * each.out_of_reach_s, each.period_s});
  const double most_s = (kLongestTime / 2).seconds();
  return std::max(scenario.duration, seconds(std::llround(std::ceil(std::min(needed_s, most_s)))));
}

std::string too_short(const scenario::Scenario& scenario) {
  constexpr double kFew = 3;
  const double run_s = scenario.duration.seconds();
  double slowest_s = run_s;  // among what the run is too short for
  std::string why;
  const auto look_at = [&](double needed_s, const std::string& what) {
    if (needed_s <= slowest_s) return;
    slowest_s = needed_s;
    why = what;
  };
  for (const NamedTrouble& each : troubles_of(scenario)) {
    look_at(kFew * each.cycle_s / scenario.replications,
            each.what + " come every " + roughly(each.cycle_s) + " on average");
    look_at(each.out_of_reach_s,
            each.what + " first come after about " + roughly(each.out_of_reach_s));
    look_at(each.period_s, each.what + " follow the hour of the day");
  }
  const double timetable_s = period_of_timetable(scenario).seconds();
  look_at(timetable_s, "the faults at set times repeat only every " + roughly(timetable_s));
  for (const scenario::DetectorEntry& entry : scenario.detectors) {
    const double looks_back_s = window_s(entry, scenario.push.interval);
    look_at(kFew * looks_back_s / scenario.replications,
            "the detector \"" + entry.label + "\" learns from the last " + roughly(looks_back_s) +
                ", and a run needs several times as long");
  }
  return why;
}

}  // namespace flatline::sim
