#pragma once
// How a log of alarms is counted, and how much time and how many nodes it covers. `inspect`, `tune`
// and `check` count alike.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/verdict/limit.hpp"
#include "flatline/base/time.hpp"
#include "flatline/scenario/target.hpp"
#include "systems/system.hpp"
#include "trace/alarms/alarms.hpp"

namespace flatline::study {

/// All alarms, whatever became of them.
std::int64_t alarms_in(const trace::AlarmLog& log);
/// Whether the log tells false alarms from crashes.
bool tells_fates(const trace::AlarmLog& log);
/// Whether it also tells the lengths of at least half of the false alarms.
bool tells_lengths(const trace::AlarmLog& log);
/// The false alarms that no timeout prevents.
std::int64_t beyond_timeout_in(const trace::AlarmLog& log);

/// The alarms that may be false, without those that ended within `spared`. With 0, all remain.
std::vector<const trace::Alarm*> alarms_beyond(const trace::AlarmLog& log, Duration spared);
/// REQUIRES: the alarms are of this log, in its order.
conclusion::AlarmTally tally_of(const trace::AlarmLog& log,
                                const std::vector<const trace::Alarm*>& alarms);
conclusion::WatchedDays days_of(const trace::AlarmLog& log);
/// The count of alarms_beyond(). Where a log tells only when the leader changed, every change
/// counts as a false alarm.
conclusion::Count count_beyond(const trace::AlarmLog& log, Duration spared);

/// The time and the nodes that the user states for a log.
struct SaidExtent {
  std::optional<Duration> time;         ///< --in
  std::optional<std::int64_t> nodes;    ///< --on
  std::optional<std::int64_t> cluster;  ///< --set nodes=N
};

/// Throws Failure(kUsage) if the user says less than the files show.
void require_extent(const SaidExtent& said, double seconds, std::int64_t nodes);

/// The time and the nodes that a log of alarms covers.
struct AlarmExtent {
  double seconds = 0;
  std::int64_t nodes = 1;     ///< At least this many nodes were watched.
  bool is_of_leader = false;  ///< Only the leader is watched: `nodes` is 1.
  bool is_said = false;       ///< The user gave the number of nodes.
  bool knows_nodes = true;    ///< False if the log names sessions and the user gave no number.

  /// Whether the target may allow more false alarms than `nodes` suggests, which is a lower bound.
  [[nodiscard]] bool may_allow_more(const scenario::Target& target) const;
};

/// Throws Failure(kUsage) as require_extent() does.
AlarmExtent extent_of(const trace::AlarmLog& log, const systems::System& product,
                      const SaidExtent& said);

/// Whether the log was written by a product whose alarms are not those of `product`.
bool is_foreign(const trace::AlarmLog& log, const systems::System& product);

}  // namespace flatline::study
