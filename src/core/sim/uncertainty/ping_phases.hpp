#pragma once
// Monitors that ping one node keep their phases to each other for a whole run. When the first of
// them, or a majority, notices a crash depends on these phases, and no batch shows that.

#include <vector>

#include "flatline/qos/intervals.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::sim {

/// Widens the intervals of the detection times among the measures of a row of nodes.
void allow_for_ping_phases(const scenario::Scenario& scenario,
                           std::vector<qos::Estimate>& measures);

}  // namespace flatline::sim
