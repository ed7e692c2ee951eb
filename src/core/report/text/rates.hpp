#pragma once
// Rates and limits as people say them. A month has 30 days and a year 365.

#include <string>

#include "report/text/units.hpp"

namespace flatline::report {

// Events per second.
inline constexpr double kOnceAnHour = 1.0 / 3600;
inline constexpr double kOnceADay = kOnceAnHour / 24;
inline constexpr double kOnceAWeek = kOnceADay / 7;
inline constexpr double kOnceAMonth = kOnceADay / 30;
inline constexpr double kOnceAYear = kOnceADay / 365;

/// "once", "twice", "6 times".
std::string so_many_times(const std::string& count);

/// "once a month", "6 times a year", "once in 14 years". REQUIRES: per_second > 0.
std::string times_said(double per_second);

/// A limit in words, in a unit that makes it a whole number: "once a week".
std::string limit_said(double per_second);

/// A rate with its confidence interval: "about 6 times a year (4 to 9)". Without a mean: "less than
/// twice a month". The ends are rounded outwards.
std::string times_said(const Estimate& per_second);

/// For a table: "6 a year", "1 in 14 years". Without a mean: "< 2 a month", or "unknown".
std::string count_said(const Estimate& per_second);

/// "33 minutes", "6 days", "365 days": two digits, unless it is a whole number of some unit.
std::string long_time(double seconds);

/// A long time, in the largest unit that makes it a whole number: "1 h", "400 days".
std::string span_said(double seconds);

/// As readable_time(), but minutes come with whole seconds: "2 min 17 s".
std::string format_with_seconds(double seconds);

/// A time rounded up to two or three digits: "5.1 s", "30.1 s", "2 min 17 s".
std::string time_rounded_up(double seconds);

}  // namespace flatline::report
