#pragma once
// The values that a figure tries for detectors that the user has named without any.

#include <vector>

#include "recordings/replay.hpp"

namespace flatline::study {

/// If a detector of the request lacks a value that it cannot do without, this gives each open dial
/// the values of add_usual_detectors(). REQUIRES: the registry has all detectors.
void add_usual_grids(const std::vector<TraceInput>& traces, ReplayRequest& request);

}  // namespace flatline::study
