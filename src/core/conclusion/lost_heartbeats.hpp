#pragma once
// How many heartbeats in a row a fixed timeout can miss without a false alarm.

#include <cstdint>
#include <optional>
#include <string>

#include "flatline/sweep/plan.hpp"

namespace flatline::study {

/// For the only cell of the world, in `state`. The next heartbeat may be as late as jitter and 99 %
/// of the delays make it. Empty unless nodes push their heartbeats over UDP to a fixed timeout.
std::optional<std::int64_t> lost_in_a_row(const sweep::World& world, const std::string& state);

}  // namespace flatline::study
