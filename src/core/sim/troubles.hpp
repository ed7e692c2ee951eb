#pragma once
// The troubles of a scenario that come at random, as measures have to know them.

#include <string>
#include <vector>

#include "flatline/qos/troubles.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::sim {

/// A trouble, and what people call it.
struct NamedTrouble {
  qos::Trouble trouble;
  std::string what;  ///< "partitions"
  /// From the beginning of one to that of the next, wherever it strikes; 0: it hardly matters.
  double cycle_s = 0;
  double period_s = 0;  ///< Of a rate that follows the hour; else 0.
  /// From one to the next at one place, if runs mostly end before the first; else 0.
  double out_of_reach_s = 0;
};

/// All that the scenario has.
std::vector<NamedTrouble> troubles_of(const scenario::Scenario& scenario);

}  // namespace flatline::sim
