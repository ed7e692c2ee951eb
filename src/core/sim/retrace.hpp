#pragma once
// Simulates one false alarm again, to list the messages and faults of its node and monitor.

#include <optional>
#include <string_view>
#include <vector>

#include "flatline/sim/run.hpp"

namespace flatline::sim {

struct AlarmEvent {
  SimInstant at{};
  std::string_view event;  ///< docs/reference/RESULTS.md lists the events and their subjects.
  std::string_view subject = {};
  world::Fate setback = world::Fate::delivered;  ///< Why a message is lost or late.
  std::optional<Duration> delay = {};
};

struct RetracedAlarm {
  qos::Mistake mistake;
  std::optional<SimInstant> last_arrival;  ///< Before the alarm.
  SimInstant since{};  ///< When that heartbeat was sent, or how far back none was found.
  /// In order, from a few heartbeats before `since` to a few after the alarm. A fault has its true
  /// start and end. The messages in the middle of a long alarm are left out.
  std::vector<AlarmEvent> events;
};

/// The false alarm in this row of the tally that has the pair, times and cause of `wanted`, to the
/// digits of mistakes.csv. Empty if there is none. REQUIRES: no team and no program.
std::optional<RetracedAlarm> retrace(const scenario::Scenario& scenario, Duration warm_up,
                                     const JudgedSetting& setting, std::size_t row,
                                     const qos::Mistake& wanted);

}  // namespace flatline::sim
