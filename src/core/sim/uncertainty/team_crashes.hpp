#pragma once
// Computes how many simulated crashes it takes to bound the detection time of a cluster whose
// members watch each other (a "team"), and how much longer the run must be to have them.

#include "flatline/scenario/scenario.hpp"
#include "flatline/scenario/target.hpp"

namespace flatline::sim {

/// The most watched members that crash at one instant; at least 1. REQUIRES: scenario.team.
double crashes_together(const scenario::Scenario& scenario);

/// How many crashes a run should expect, so that it very probably bounds the target's time from
/// above. REQUIRES: scenario.team, and !target.is_rate().
double crashes_to_bound(const scenario::Scenario& scenario, const scenario::Target& target);

/// How many times as much must be simulated for that many crashes: a whole number, at least 2.
/// Crashes that end before they are detected are not allowed for. REQUIRES: the same.
double times_for_enough_crashes(const scenario::Scenario& scenario, const scenario::Target& target);

}  // namespace flatline::sim
