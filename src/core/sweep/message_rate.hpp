#pragma once
// The message rate of a team (protocol/team.hpp), for the forecast of a plan's cost.

#include "flatline/scenario/scenario.hpp"

namespace flatline::sweep {

/// The messages per second, answers included, in one replication without faults. The simulated rate
/// is within a third of this. REQUIRES: the scenario has a team.
double sent_per_second(const scenario::Scenario& scenario);

}  // namespace flatline::sweep
