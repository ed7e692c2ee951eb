// Finds the members that the faults on "leader" strike in one replication.
//
// Links and timelines look ahead, so they must know their faults from the start. But a fault does
// not change what happens before it. So a first run guesses the victims as it goes, and a second
// one with these victims confirms them up to the first wrong guess. Both repeat until all are
// known.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <optional>

#include "flatline/sim/run.hpp"

namespace flatline::sim {

struct AimedWorld {
  scenario::Scenario scenario;  ///< No fault names the leader any more.
  std::optional<PreparedWorld> prepared = {};
  std::map<Duration, NodeId> leaders = {};  ///< By the times of the faults that found one.
};

/// Null if no fault names the leader. The result is of no use once `*stop` is set.
std::unique_ptr<const AimedWorld> aim_at_leaders(const PreparedWorld& world,
                                                 std::uint32_t replication,
                                                 const std::atomic<bool>* stop);

/// How many runs of the whole duration aim_at_leaders() is usually worth.
double runs_to_aim(const scenario::Scenario& scenario);

/// The time of the first fault on the leader, if some replication has had no leader by then.
std::optional<Duration> fault_before_any_leader(const scenario::Scenario& scenario,
                                                Duration warm_up);

}  // namespace flatline::sim
