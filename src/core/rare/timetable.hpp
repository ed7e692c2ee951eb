#pragma once
// Faults that repeat at set times keep their places beside each other. Together they make one
// timetable, which begins again after their common period.

#include <optional>
#include <span>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// The least common multiple of some periods. Empty if it is so much longer than the longest of
/// them that a few thousand episodes would miss a part of the timetable.
std::optional<Duration> common_period(std::span<const Duration> periods);

/// Whether the estimate can keep the timetable of all faults at set times. The episodes of a pair
/// follow it. A trial of a team takes one of its faults at a time, so these must stay apart.
/// Crashes with the same period are one fault there. REQUIRES: only a team has crashes.
bool can_keep_timetable(const scenario::Scenario& recurring);

}  // namespace flatline::rare
