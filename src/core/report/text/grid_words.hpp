#pragma once
// Formats a sweep's detection times, false alarm rates and traffic for sentences and table cells.

#include <string>
#include <string_view>

#include "report/choice/conclusion.hpp"

namespace flatline::report {

/// "detects 99 % of crashes within 2 s", "has failed over within 6 s after 99 % of crashes".
std::string time_words(const Grid& grid, const std::string& time, bool is_plural = false);
/// "detection time (p99)", "new leader within (p99)". `gap` stands where the line may break.
std::string time_heading(const Grid& grid, const std::string& gap);
/// What the rates refer to: "one node", "one pair" or "the cluster".
std::string rate_unit(const Grid& grid);
/// For a table: "5.1 s", "never", "unknown".
std::string time_cell(const GridPoint& point);
/// For a table: "6 a year", "none seen", "all the time".
std::string rate_cell(const Grid& grid, const GridPoint& point);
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
/// The number of settings for which the estimate cannot vouch.
std::size_t only_counted(const Grid& grid);
/// Whether the time and the rate of some setting are those of different states.
bool has_two_states(const Grid& grid);
/// Messages per second, with two digits.
std::string messages_cell(const GridPoint& point);
std::string_view standing_word(Standing standing);
/// A hint at --axis if this is the setting of a program, and nobody has given it. Otherwise empty.
std::string missing_axis(const Parameter& parameter, const std::string& value);

/// A detection time as `sweep`, `tune` and `check` print it. The time is a bound, so it is rounded
/// up, but never beyond a limit that it meets.
std::string format_detection_time(double seconds, double limit_s);
/// The same for a sentence, which also mentions a wide interval: "about 5 s (at most 5.6 s)".
std::string format_detection_time(const Estimate& seconds, double limit_s);
/// The time that time_rounded_up() prints.
double seconds_rounded_up(double seconds);
/// Like time_cell(point), with the time limit of the conclusion.
std::string time_cell(const Conclusion& conclusion, const GridPoint& point);
/// "p99", "mean"
std::string percentile_name(const Grid& grid);
std::string percentile_name(Measure measure);
/// setting_name() for use within a sentence.
std::string name_in_sentence(const Grid& grid, const GridPoint& point);
/// Makes the first letter a capital.
std::string capitalised(std::string text);
/// "99 % of crashes within 5 s", "a false alarm at most once a month".
std::string limit_words(const Grid& grid, const Limit& limit);

}  // namespace flatline::report
