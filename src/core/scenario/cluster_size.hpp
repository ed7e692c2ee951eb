#pragma once
// Finds the group of nodes whose size a number for "nodes" sets.

#include <cstdint>
#include <string>
#include <vector>

#include "scenario/node.hpp"

namespace flatline::scenario {

/// The groups of "nodes" whose members are watched as a whole, in the order in which "watch" names
/// them. Empty if it names single nodes.
std::vector<const Member*> watched_groups(const Node& root);

/// The size of such a group; 1 if it cannot be read.
std::int64_t size_of_group(const Member& group);

/// The JSON pointer to the size of such a group.
std::string size_pointer(const Member& group);

/// Whether the sweep has an axis "nodes" of numbers. An axis of names sets a key called "nodes".
bool sweeps_cluster_size(const Node& root);

/// The problem to report if "nodes" is a number, but no single group is watched.
Problem unclear_size(const Node& root);

}  // namespace flatline::scenario
