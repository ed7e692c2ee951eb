#pragma once
// The detectors that papers usually compare. They are the default if the user names none.

#include <vector>

#include "recordings/replay.hpp"

namespace flatline::study {

/// Adds a fixed timeout and phi, each with a range of values that suits the traces. If the
/// heartbeats have sequence numbers and a known or common interval, also adds the detectors of Chen
/// and Bertier and returns true. Values that the request already sets are kept.
bool add_usual_detectors(const std::vector<TraceInput>& traces, ReplayRequest& request);

}  // namespace flatline::study
