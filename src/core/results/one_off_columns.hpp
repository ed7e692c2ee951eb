// The columns that cells.csv has if some fault happens only once.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace flatline::results {

/// The first edition with these columns, whose manifest also has what the plan needs.
inline constexpr std::uint64_t kFirstWithOneOffs = 6;
/// The first edition whose stored scenario and digest allow for defaults that an axis changes.
inline constexpr std::uint64_t kFirstWithMovedDefaults = 12;

/// The first edition whose tables can have an estimate.csv beside them.
inline constexpr std::uint64_t kFirstWithEstimate = 12;
/// The first edition whose cells.csv has the estimate that came by itself, and the worst group.
inline constexpr std::uint64_t kFirstWithOneTable = 15;
/// The first edition in which a waking monitor trips `first`, and restarts make a group in a team.
inline constexpr std::uint64_t kFirstWithMomentaryAlarms = 19;
/// The first edition whose default preference is `safe`.
inline constexpr std::uint64_t kFirstWithSafeChoice = 20;

inline constexpr const char* kOneOffMistakes = "one_off_mistakes";
/// These measures, "mistakes" and its causes stand a second time, from a run without such faults.
inline constexpr std::array<std::string_view, 6> kRecurringMeasures{"mistake_rate_per_hour",
                                                                    "false_alarms_per_node_month",
                                                                    "false_alarms_per_cluster_week",
                                                                    "mistakes_per_heartbeat",
                                                                    "query_accuracy",
                                                                    "lasting_mistake_share"};

inline std::string recurring_column(std::string_view measure) {
  return "recurring_" + std::string(measure);
}

/// The entry of "tripped_by" for false alarms after a crashed node has returned.
inline constexpr const char* kRestart = "restart";

}  // namespace flatline::results
