#pragma once
// Whether one-off faults trip a value that no axis lists. A rerun omits them, so it cannot tell.

#include "flatline/report/conclusion.hpp"
#include "flatline/sweep/plan.hpp"

namespace flatline::study {

/// Whether a lower listed value of the line shows that this one outlasts them.
bool outlasts_at(const report::DialLine& line, double value);

/// Whether they trip the world's only setting in trials. A restart has no trials, so it counts if
/// it trips any setting of the grid.
bool may_be_tripped(const sweep::World& world, const report::Grid& grid);

}  // namespace flatline::study
