#pragma once
// Classes of watched nodes with the same faults, links and clocks. One node stands for its class.

#include <cstddef>
#include <map>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

struct SenderClass {
  std::size_t sender = 0;  ///< The index in push.from of the node that stands for it.
  double share_of_nodes = 0;
  double share_of_pairs = 0;
  /// If only a sample of its monitors is simulated: for how many each of those stands.
  std::map<NodeId, double> stands_for = {};
};

/// One class for each kind of watched node, however small it is.
std::vector<SenderClass> classes_of(const scenario::Scenario& scenario);

/// Leaves the node of each class with a few monitors of each kind. Returns false, and changes
/// nothing, if that saves little, or if monitors can err together in a way that a sample may miss.
bool sample_monitors(scenario::Scenario& scenario, std::vector<SenderClass>& classes);

/// Watches only this share of each class, but at least one node. They stand for the others, as in
/// the sample of a fleet. REQUIRES: a node fares the same if the others are not watched.
void sample_senders(scenario::Scenario& scenario, double share);

}  // namespace flatline::rare
