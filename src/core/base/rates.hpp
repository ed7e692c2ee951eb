#pragma once
// Rates and limits as people say them. A month has 30 days and a year 365.

#include <string>

#include "base/units.hpp"

namespace flatline {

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

/// The period in which the user counts false alarms.
struct RatePeriod {
  std::string name;  ///< "a day", "in 1000 hours". Empty: each rate takes the one that suits it.
  double once = 0;   ///< The rate of one event in it, per second.
};

/// As times_said() and count_said(), but in the period of the user's limit if there is one.
std::string rate_phrase(const RatePeriod& period, const Estimate& per_second);
std::string rate_figure(const RatePeriod& period, const Estimate& per_second);
/// A rate without its period: "8,400", "< 0.3". A bound is rounded up, but never beyond a limit
/// that it meets. REQUIRES: the period has a name, and the rate a mean or a bound.
std::string rate_count(const RatePeriod& period, const Estimate& per_second, double limit);
/// The shortest period that holds about one event or more.
RatePeriod period_for(double per_second);
/// A round rate for --down-to that is at most this one per second, or else the lowest that it
/// takes.
std::string format_depth(double most);
/// The time that time_rounded_up() prints.
double seconds_rounded_up(double seconds);

}  // namespace flatline
