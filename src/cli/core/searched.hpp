#pragma once
// Runs the search for the axes of a short scenario, with its progress on stderr.

#include "loading/loading.hpp"

namespace flatline::cli {

/// Any other scenario stays as it is. Unless it `simulates`, the axes only stand in for the real
/// ones. Throws Failure.
loading::LoadedScenario with_chosen_axes(loading::LoadedScenario loaded, bool simulates,
                                         unsigned jobs, bool quiet);

}  // namespace flatline::cli
