// Finds crashes of a scenario after which no failover can happen.
#pragma once

#include <string>

#include "flatline/scenario/scenario.hpp"

namespace flatline::scenario {

/// A sentence on the first crash that leaves too few voters for a failover. Empty if the scenario
/// has none. Random crashes that overlap only by chance are not looked at.
std::string lost_majority(const Scenario& scenario);

}  // namespace flatline::scenario
