// Finds the timers of a world whose phases matter, and widens the intervals that rest on few
// phases.
#include "sim/uncertainty/phases.hpp"

#include <algorithm>
#include <cmath>

#include "detect/own_clock.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sim/verdicts/guard.hpp"
#include "world/fault_list.hpp"

namespace flatline::sim {

using scenario::JudgedSetting;

// A jitter of 0 moves no phase.
bool has_drawn_phases(const protocol::PushSettings& push) {
  return push.phase == protocol::Phase::spread &&
         (push.jitter_of != protocol::JitterOf::interval || push.jitter_ratio == 0);
}

JudgedSetting with_ticks_as_checks(const protocol::PushSettings& push, JudgedSetting judged) {
  if (push.phase != protocol::Phase::spread || judged.check_every) return judged;
  if (const auto clock = detect::own_clock_of(*judged.info, judged.setting);
      clock && clock->without_ticks) {
    judged.setting = *clock->without_ticks;
    judged.check_every = clock->tick;
  }
  return judged;
}

Phases phases_of(const scenario::Scenario& scenario, const JudgedSetting& judged, State state) {
  const protocol::PushSettings& push = scenario.push;
  const JudgedSetting simulated = with_ticks_as_checks(push, judged);
  const bool joins_pings = push.asks && state >= State::first && state <= State::all;
  if (has_drawn_phases(push) &&
      (joins_pings || detect::own_clock_of(*simulated.info, simulated.setting)))
    return Phases::kept;
  return simulated.check_every ? Phases::moving : Phases::none;
}

bool counts_few_phases(const scenario::Scenario& scenario, const JudgedSetting& judged,
                       State state) {
  constexpr double kMany = 500;
  const Phases phases = phases_of(scenario, judged, state);
  const auto repeats = [&](const auto& fault) {
    return fault.at && fault.repeat->every.ns > 0 &&
           (fault.repeat->every > scenario.duration ||
            (!scenario.team && has_drawn_phases(scenario.push)));
  };
  if (phases == Phases::kept || std::ranges::any_of(list_of(scenario.world.faults), repeats))
    return true;
  if (phases == Phases::none) return false;
  const Duration every = with_ticks_as_checks(scenario.push, judged).check_every.value();
  return scenario.duration.seconds() <
         kMany * CheckGrid::kLooksInStep * std::max(every, scenario.push.interval).seconds();
}

bool may_fail_pings_together(const scenario::Scenario& scenario) {
  return scenario.push.asks && has_drawn_phases(scenario.push) &&
         scenario.push.most_monitors() > 1 && knowledge_of(scenario).together > 1;
}

// At the worst phases, all monitors agree whenever a fault of the node or its links trips one.
double at_unseen_phases(double seen, const std::array<double, qos::kCauses>& of_pair,
                        double draws) {
  using enum qos::Cause;
  double worst = 0;
  for (const qos::Cause cause : {partition, sender_stall, host_stall, hold_up, overload})
    worst += of_pair[static_cast<std::size_t>(cause)];
  return std::max(0.0, worst - seen) * qos::unseen_probability(draws);
}

Duration kept_period(const scenario::Scenario& scenario, const JudgedSetting& judged, State state) {
  if (phases_of(scenario, judged, state) != Phases::kept) return {};
  const JudgedSetting simulated = with_ticks_as_checks(scenario.push, judged);
  const auto clock = detect::own_clock_of(*simulated.info, simulated.setting);
  return std::max(scenario.push.interval, clock ? clock->tick : Duration{});
}

void allow_for_kept_phases(const scenario::Scenario& scenario, Duration period,
                           std::vector<qos::Estimate>& measures) {
  // The phases of one node move a time by up to about half a period. Each node and each
  // replication has phases of its own.
  constexpr double kOfOneNode = 0.6;
  const double draws = static_cast<double>(scenario.push.from.size()) * scenario.replications;
  const double stray = kOfOneNode * period.seconds() / std::sqrt(draws);
  for (const char* name : {"detection_time_mean_s", "detection_time_p50_s", "detection_time_p90_s",
                           "detection_time_p99_s", "detection_time_p999_s"}) {
    qos::Estimate& time = measures[qos::measure_index(name)];
    if (time.lo) time.lo = std::max(0.0, *time.lo - stray);
    if (time.hi) time.hi = *time.hi + stray;
  }
}

}  // namespace flatline::sim
