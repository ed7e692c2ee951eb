#pragma once
// Simulated heartbeats as a recording.

#include <string>

#include "sweep/plan.hpp"

namespace flatline::study {

/// Writes the first pair as a recorder would have seen it. Gives whether a crash of either ended
/// it. Throws Failure.
bool write_recording(const std::string& path, const sweep::World& world);

}  // namespace flatline::study
