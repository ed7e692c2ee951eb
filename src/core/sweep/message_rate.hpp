#pragma once
// How much members of a team (protocol/team.hpp) send, for the forecast of a plan's cost.

#include "flatline/scenario/scenario.hpp"

namespace flatline::sweep {

/// Messages in a second of one replication in which nothing goes wrong, answers included; within a
/// third of what is simulated. REQUIRES: the scenario has a team.
double sent_per_second(const scenario::Scenario& scenario);

}  // namespace flatline::sweep
