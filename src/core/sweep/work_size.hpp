#pragma once
// What a world will cost, from counts alone. This is known at once, also for a world so large that
// the shortest trial of it would take minutes. The time may be off by a factor of 5.

#include "flatline/sweep/plan.hpp"

namespace flatline::sweep {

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

}  // namespace flatline::sweep
