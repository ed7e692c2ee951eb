#pragma once
// The state of a run when its measured time begins, for callers that aim a fault at a node.

#include <atomic>
#include <cstdint>
#include <optional>

#include "flatline/sim/run.hpp"

namespace flatline::sim {

/// The member that leads after the warm-up; nothing if none does. REQUIRES: the scenario has a
/// team.
std::optional<NodeId> leader_at_outset(const PreparedWorld& world, std::uint32_t replication,
                                       const std::atomic<bool>* stop);

/// The time from the start of the warm-up to the first heartbeat that `sender` pushes, without its
/// jitter.
Duration phase_at_outset(const scenario::Scenario& scenario, std::uint32_t replication,
                         NodeId sender);

}  // namespace flatline::sim
