#pragma once
// Decides whether the episodes of a run may share one long past (episodes.hpp).

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// Whether a window of `memory_s` may be made of pieces that have only unforced faults.
/// A patient setting waits for many intervals. `negligible`: a rate of false alarms per month.
bool may_share_past(const scenario::Scenario& steady, double memory_s, bool is_patient,
                    double negligible);

inline constexpr std::int64_t kIntervalsOfPatient = 8;
/// The episodes that renew a shared past. A rare false alarm of phi can rest on a rare window, and
/// the fewest episodes of a group then still meet 200 windows that have no gap in common.
inline constexpr double kEpisodesOfSharedPast = 16;

}  // namespace flatline::rare
