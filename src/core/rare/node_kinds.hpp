#pragma once
// Groups the monitored nodes of a scenario that have equal links, clocks and faults.

#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// The watched nodes, sorted into kinds. Nodes of one kind have equal links, clocks and faults,
/// from whichever entries. Empty if only a leader is watched.
std::vector<std::vector<NodeId>> kinds_of_watched(const scenario::Scenario& scenario);

}  // namespace flatline::rare
