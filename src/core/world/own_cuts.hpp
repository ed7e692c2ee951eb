#pragma once
// Tests whether a network partition isolates each of its nodes separately (the key `each`).

#include <algorithm>

#include "flatline/world/faults.hpp"

namespace flatline::world {

/// Whether `sides`, as list_of(faults) gives them, belong to a partition that cuts off every node
/// of side a by itself.
inline bool cuts_each(const Faults& faults, const PartitionSides* sides) {
  return std::any_of(faults.random_partitions.begin(), faults.random_partitions.end(),
                     [&](const RandomPartitions& cut) { return cut.each && &cut.sides == sides; });
}

}  // namespace flatline::world
