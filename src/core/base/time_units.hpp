#pragma once
// The units of time in which rates are reported. A month has 30 days.

namespace flatline::units {

inline constexpr double kSecondsPerHour = 3600;
inline constexpr double kHoursPerWeek = 7 * 24;
inline constexpr double kHoursPerMonth = 30 * 24;
inline constexpr double kSecondsPerMonth = kHoursPerMonth * kSecondsPerHour;

}  // namespace flatline::units
