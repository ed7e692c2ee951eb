#pragma once
// What a plan will cost, found by doing a little of it.

#include <string>

#include "flatline/sweep/execute.hpp"

namespace flatline::cli {

/// Seconds of one core that a plan takes, plug-ins included. Simulates for about a second.
double estimated_seconds(const sweep::Plan& plan, sweep::Engine engine, bool with_margins = false);

/// About which share of the time goes into the rows, if margins follow.
double share_before_margins(const sweep::Plan& plan);

/// "about 12 s on one core", "about 11 h on one core".
std::string time_on_one_core(double seconds);

}  // namespace flatline::cli
