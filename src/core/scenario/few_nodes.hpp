#pragma once
// Simulates a few nodes in place of many that the world treats alike.

#include <cstddef>

#include "flatline/scenario/scenario.hpp"

namespace flatline::scenario {

/// Keeps at most `most` of the watched nodes, or a sample of a large memberlist cluster. It does so
/// only if all nodes have the same troubles and links. So each node behaves as before, and rates
/// per node do not change.
void keep_few(Scenario& scenario, std::size_t most);

/// Keeps a sample of the members that vote on each other, or of the nodes that a team watches. A
/// vote among fewer members varies more, so use the sample only for figures that may be
/// pessimistic.
void keep_few_of_team(Scenario& scenario);

}  // namespace flatline::scenario
