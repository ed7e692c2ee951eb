#pragma once
// Chooses what a scenario leaves out: its detectors, its duration, and then also its grid.

#include <string>

#include "flatline/scenario/scenario.hpp"
#include "loading/input_file.hpp"

namespace flatline::loading {

/// Applies each --set, and completes a scenario that lacks "duration" or the "detectors" that it
/// needs. A scenario that has both keeps its grid. Throws Failure, also for all other mistakes in a
/// scenario that has to be completed.
scenario::Document completed(scenario::Document document, const std::string& folder,
                             const scenario::ReadOptions& options, const Overrides& overrides);

}  // namespace flatline::loading
