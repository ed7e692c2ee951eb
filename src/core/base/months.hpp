#pragma once
// The units in which people count false alarms, in one place: a month has 30 days.

namespace flatline {

// Seconds.
inline constexpr double kHour = 3600;
inline constexpr double kDay = 24 * kHour;
inline constexpr double kWeek = 7 * kDay;
inline constexpr double kMonth = 30 * kDay;

inline constexpr double kHoursOfMonth = 30 * 24;
inline constexpr double kWeeksOfMonth = 30 / 7.0;
/// Of how many events none was seen, if fewer than so many were to be expected: 95 % sure, from
/// both sides (Garwood).
inline constexpr double kNoneSeen = 3.688879;

}  // namespace flatline
