// Widens the intervals of detection times that depend on the fixed phases of a node's monitors.
#include "sim/uncertainty/ping_phases.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/qos/measures.hpp"

namespace flatline::sim {

void allow_for_ping_phases(const scenario::Scenario& scenario,
                           std::vector<qos::Estimate>& measures) {
  const protocol::PushSettings& push = scenario.push;
  if (!push.asks || push.phase != protocol::Phase::spread ||
      push.jitter_of == protocol::JitterOf::interval)
    return;
  // The phases of one node move a time by up to about half an interval. Each node and each
  // replication has phases of its own.
  constexpr double kOfOneNode = 0.6;
  const double draws = static_cast<double>(push.from.size()) * scenario.replications;
  const double stray = kOfOneNode * push.interval.seconds() / std::sqrt(draws);
  for (const char* name : {"detection_time_mean_s", "detection_time_p50_s", "detection_time_p90_s",
                           "detection_time_p99_s", "detection_time_p999_s"}) {
    qos::Estimate& time = measures[qos::measure_index(name)];
    if (time.lo) time.lo = std::max(0.0, *time.lo - stray);
    if (time.hi) time.hi = *time.hi + stray;
  }
}

}  // namespace flatline::sim
