#pragma once
// The group whose size people mean by "nodes".

#include <string>
#include <vector>

#include "flatline/scenario/node.hpp"

namespace flatline::scenario {

/// The groups of "nodes" whose members are watched as a whole, in the order in which "watch" names
/// them. Empty if it names single nodes.
std::vector<const Member*> watched_groups(const Node& root);

/// Where the size of such a group stands.
std::string size_pointer(const Member& group);

/// Whether the sweep has an axis "nodes" of numbers. An axis of names sets a key called "nodes".
bool sweeps_cluster_size(const Node& root);

/// The problem of "nodes" as a number where it does not name one group.
Problem unclear_size(const Node& root);

}  // namespace flatline::scenario
