#pragma once
// False alarms from formulas alone: how often each trouble comes, and how often it outlasts a wait.

#include <functional>

#include "flatline/scenario/scenario.hpp"

namespace flatline::sim {

/// False alarms of one node in a second, if a crash is noticed after so many seconds on average.
/// It is rough: it knows nothing of what a detector learns or of what members tell each other.
std::function<double(double wait_s)> forecast_of(const scenario::Scenario& scenario);

}  // namespace flatline::sim
