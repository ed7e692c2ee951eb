#pragma once
// Tells whether a straight line may stand for a curve between two measured settings.

#include <algorithm>

namespace flatline::conclusion {

/// Rates fall in steps, at multiples of the heartbeat interval. A straight line across a step can
/// be wrong by the step's whole height, so it needs points that are near in one direction.
inline bool may_join(double time_a, double rate_a, double time_b, double rate_b) {
  constexpr double kNearInTime = 1.05, kNearInRate = 2;
  return std::max(time_a, time_b) <= kNearInTime * std::min(time_a, time_b) ||
         std::max(rate_a, rate_b) <= kNearInRate * std::min(rate_a, rate_b);
}

}  // namespace flatline::conclusion
