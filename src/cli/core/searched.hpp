#pragma once
// Runs the search for the axes of a short scenario, with its progress on stderr.

#include "loading/loading.hpp"
#include "sweep/plan.hpp"

namespace flatline::cli {

/// Of a whole sweep. Probes cost in proportion to the table's rows. bench/tail.py shows how far
/// this is off.
inline constexpr double kShareOfSearch = 0.35;

/// Any other scenario stays as it is. Unless it `simulates`, the axes only stand in for the real
/// ones. `share`: of the command's progress. Throws Failure.
loading::LoadedScenario with_chosen_axes(loading::LoadedScenario loaded, bool simulates,
                                         unsigned jobs, bool quiet, double share = kShareOfSearch);

/// About which share of the whole job a search for the plan's axes takes. 0 if there is none.
double share_of_search(const sweep::Plan& plan);

}  // namespace flatline::cli
