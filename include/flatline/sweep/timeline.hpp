#pragma once
// The minutes of a run that timeline.csv shows.

#include <string>

#include "flatline/base/result.hpp"
#include "flatline/sweep/plan.hpp"

namespace flatline::sweep {

/// timeline.csv of the plan's first world.
std::string simulated_timeline(const Plan& plan);

/// The levels of the first pair's detectors in the same minutes, as CSV: time_s, label, level.
/// Fails if no detector has a level, or if a clock is wrong.
Result<std::string> simulated_levels(const Plan& plan);

}  // namespace flatline::sweep
