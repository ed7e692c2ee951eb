#pragma once
// What a reader must know about the choice, and only its world can tell.

#include "conclusion/conclusion.hpp"
#include "conclusion/trials/findings.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

Caveats caveats_of(const Decision& decision, const Question& question, Findings& findings,
                   const sweep::Control& control);

/// REQUIRES: the table has its plan.
Assumptions assumptions_of(const Decision& decision, const Question& question);

/// How many heartbeats in a row the world's only cell can miss without a false alarm in `state`.
/// The next heartbeat may be as late as jitter and 99 % of the delays make it. Empty unless nodes
/// push their heartbeats over UDP to a fixed timeout.
std::optional<std::int64_t> lost_in_a_row(const sweep::World& world, const std::string& state);

}  // namespace flatline::conclusion
