#pragma once
// False alarms from formulas alone: how often each trouble comes, and how often it outlasts a wait.

#include <functional>

#include "flatline/scenario/scenario.hpp"

namespace flatline::sim {

/// Returns a function from the mean detection time in seconds to the false alarms per node and
/// second. The forecast is rough: it ignores what a detector learns and what members tell each
/// other.
std::function<double(double wait_s)> forecast_of(const scenario::Scenario& scenario);

}  // namespace flatline::sim
