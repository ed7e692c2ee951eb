#pragma once
// Describes the recurring faults of a scenario for the confidence intervals of the measures
// (qos/troubles.hpp).

#include <string>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "qos/troubles.hpp"

namespace flatline::sim {

/// A fault with its name for messages.
struct NamedTrouble {
  qos::Trouble trouble;
  std::string what;  ///< "partitions"
  /// The mean time between two occurrences anywhere in the cluster; 0 if the fault hardly
  /// matters.
  double cycle_s = 0;
  double period_s = 0;  ///< The period of a diurnal rate; else 0.
  /// The mean time between two occurrences at one place, if most runs end before the first
  /// occurrence; else 0.
  double out_of_reach_s = 0;
};

/// All recurring faults of the scenario.
std::vector<NamedTrouble> troubles_of(const scenario::Scenario& scenario);

}  // namespace flatline::sim
