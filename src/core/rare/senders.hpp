#pragma once
// Classes of watched nodes with the same faults, links and clocks. One node stands for its class.

#include <cstddef>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

struct SenderClass {
  std::size_t sender = 0;  ///< The index in push.from of the node that stands for it.
  double share_of_nodes = 0;
  double share_of_pairs = 0;
};

/// One class for each kind of watched node, however small it is.
std::vector<SenderClass> classes_of(const scenario::Scenario& scenario);

}  // namespace flatline::rare
