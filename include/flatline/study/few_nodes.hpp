#pragma once
// Many nodes that fare alike are simulated as a few.

#include <cstddef>

#include "flatline/scenario/scenario.hpp"

namespace flatline::study {

/// Leaves at most `most` of the watched nodes, or a sample of a large team whose members need not
/// know that it is one, if all of them are struck by the same troubles over
/// the same links: what happens to each does not change, and neither do rates per node.
void keep_few(scenario::Scenario& scenario, std::size_t most);

/// Leaves a sample of the members that vote on each other, or of the nodes that a team watches.
/// A smaller vote scatters more, so the sample is only good for figures that may err on the safe
/// side.
void keep_few_of_team(scenario::Scenario& scenario);

}  // namespace flatline::study
