#pragma once
// Classes of watched nodes with the same faults, links and clocks. A few nodes can stand for their
// whole class.

#include <cstddef>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

struct SenderClass {
  std::vector<std::size_t> senders;  ///< Indices in push.from.
  double share_of_nodes = 0;
  double pairs_of_each = 0;  ///< The mean number of monitors per watched node, over all classes.
};

/// Sorts all watched senders into a few classes. If a scenario has too many kinds of senders, a
/// class holds several kinds.
std::vector<SenderClass> classes_of(const scenario::Scenario& scenario);

}  // namespace flatline::rare
