#pragma once
// Shrinks a large cluster to a few nodes, so that trial simulations of it are cheap.

#include <cstddef>

#include "flatline/scenario/scenario.hpp"

namespace flatline::scenario {

/// keep_few() for trials that take each pair alone, so that checks couple no nodes. Leaves a team
/// as it is.
void keep_few_senders(Scenario& scenario, std::size_t most);

/// Each run sets something up for every node of the cluster. This removes the nodes that keep_few()
/// has left out. The others get new numbers, but keep their names, and so their draws.
void drop_unused_nodes(Scenario& scenario);

/// The nodes of a controller and the clients of sessions hardly affect each other. If they are many
/// and all alike, a sample of them has the same rates and times.
Scenario with_few_watched(Scenario scenario);

}  // namespace flatline::scenario
