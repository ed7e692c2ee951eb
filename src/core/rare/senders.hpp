#pragma once
// Watched nodes that fare alike, so that a few of them can stand for all.

#include <cstddef>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

struct SenderClass {
  std::vector<std::size_t> senders;  ///< In push.from.
  double share_of_nodes = 0;
  double pairs_of_each = 0;  ///< The monitors of a watched node of any class, on average.
};

/// All senders that somebody watches, in a few classes. Where a scenario has many kinds of senders,
/// a class holds several kinds.
std::vector<SenderClass> classes_of(const scenario::Scenario& scenario);

}  // namespace flatline::rare
