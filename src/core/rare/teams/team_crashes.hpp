#pragma once
// What recurring crashes mean for the estimate of a team, before any trial.

#include <vector>

#include "rare/teams/team_world.hpp"

namespace flatline::rare {

/// The share of the time in which one of these nodes is up, on average. REQUIRES: all crashes
/// recur.
double share_up(const world::Model& model, const std::vector<NodeId>& nodes);

/// The team's scenario without bursts, and without crashes that add far less to its false alarms
/// than they have already, or than `lowest` a month.
scenario::Scenario without_harmless_crashes(const TeamWorld& team, Duration patience,
                                            double lowest);

}  // namespace flatline::rare
