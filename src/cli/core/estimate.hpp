#pragma once
// What a plan will cost, found by doing a little of it.

#include "flatline/sweep/execute.hpp"

namespace flatline::cli {

/// Seconds of one core that a plan takes, plug-ins included. Simulates for about a second.
double estimated_seconds(const sweep::Plan& plan, sweep::Engine engine);

}  // namespace flatline::cli
