#pragma once
// Predicts the time and memory to simulate one variant of a scenario (a "world"). It uses counts
// alone, so it is instant even where a trial takes minutes. The time may be off by a factor of 5.

#include "flatline/sweep/plan.hpp"

namespace flatline::sweep {

/// run_slice() simulates at least so many heartbeat intervals, of about so many pairs at most.
inline constexpr double kSliceIntervals = 8;
inline constexpr std::size_t kSlicePairs = 2048;

struct WorkSize {
  double ns = 0;           ///< For its ordinary run and its tables, on one core.
  double trial_ns = 0;     ///< For the shortest slice of it (slice.hpp).
  double bytes = 0;        ///< The likely memory of one thread.
  double least_bytes = 0;  ///< A sure lower bound of that memory.
};

WorkSize size_of(const World& world, const WorldOutline& outline);

/// About how many nanoseconds the crash experiments of a plan's teams take.
double planned_crashes_ns(const Plan& plan);

/// What a row of the tables takes: the time to make it, and its room on disk with detection.csv.
inline constexpr double kRowNs = 1.2e5, kRowBytes = 12e3;

/// The messages per second, answers included, in one replication without faults. The simulated rate
/// is within a third of this. REQUIRES: the scenario has a team.
double sent_per_second(const scenario::Scenario& scenario);

}  // namespace flatline::sweep
