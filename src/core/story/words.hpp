// Formats the names of nodes, faults and settings for the timeline of a run (its "story").
#pragma once

#include <string>
#include <vector>

#include "scenario/fault_facts.hpp"
#include "story/retelling.hpp"

namespace flatline::story {

/// In a list of nodes for the functions below, this is "the leader".
inline constexpr NodeId kTheLeader{UINT32_MAX};

/// "node/4", "node/0-2 and node/7", "20 workers", "37 of the workers".
std::string format_nodes(const scenario::Scenario& scenario, std::vector<NodeId> nodes);

using scenario::facts_of_kind;

/// "between node/0-1 and node/2-4", "from node/0 to monitor/0".
std::string format_sides(const scenario::Scenario& scenario, const std::vector<NodeId>& a,
                         const world::PartitionSides& sides);
/// "node/4 crashes", "partition". With `in_full`, also for how long and between whom.
std::string format_incident(const Retelling& retelling, const Incident& incident, bool in_full);

const std::string& label_of(const Retelling& retelling, const Setting& setting);
/// "timeout 3 s", "phi_normal, threshold 8", "raft".
std::string format_setting(const Retelling& retelling, const Setting& setting);
/// What has become of a node in the state `acted` or `replaced`: "evicted".
std::string format_action(const scenario::Scenario& scenario, State state);
/// Whether a false alarm closes a connection.
bool disconnects(const scenario::Scenario& scenario);

/// The time of the run as a clock shows it.
std::string format_clock(const Retelling& retelling, SimInstant at);
inline double seconds_at(SimInstant at) {
  return Duration{at.ns}.seconds();
}

}  // namespace flatline::story
