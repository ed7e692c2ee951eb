#pragma once
// Seconds as a duration, and the units of time in which rates are reported. A month has 30 days.

#include <cmath>

#include "flatline/base/time.hpp"

namespace flatline {

/// Rounded to nanoseconds.
inline Duration duration_of(double seconds) {
  return {std::llround(seconds * 1e9)};
}

}  // namespace flatline

namespace flatline::units {

inline constexpr double kSecondsPerHour = 3600;
inline constexpr double kHoursPerWeek = 7 * 24;
inline constexpr double kHoursPerMonth = 30 * 24;
inline constexpr double kSecondsPerMonth = kHoursPerMonth * kSecondsPerHour;

}  // namespace flatline::units
