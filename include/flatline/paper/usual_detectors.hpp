#pragma once
// The detectors that papers compare with, for those who name none.

#include <vector>

#include "flatline/recordings/replay.hpp"

namespace flatline::study {

/// Adds a fixed timeout and phi, each over a range that fits the traces' interval; and the
/// detectors of Chen and Bertier if heartbeats have numbers, which the result tells. What the
/// request sets already stays.
bool add_usual_detectors(const std::vector<TraceInput>& traces, ReplayRequest& request);

}  // namespace flatline::study
