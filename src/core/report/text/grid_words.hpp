#pragma once
// Formats a sweep's detection times, false alarm rates and traffic for sentences and table cells.

#include <string>
#include <string_view>

#include "base/rates.hpp"
#include "report/terms.hpp"

namespace flatline::report {

/// "detects 99 % of crashes within 2 s", "has failed over within 6 s after 99 % of crashes".
std::string time_words(const Grid& grid, const std::string& time, bool is_plural = false);
/// "detection time (p99)", "new leader within (p99)". `gap` stands where the line may break.
std::string time_heading(const Grid& grid, const std::string& gap);
/// What the rates refer to: "one node", "one pair" or "the cluster".
std::string rate_unit(const Grid& grid);
/// For a table: "5.1 s", "never", "unknown".
std::string time_cell(const MeasuredSetting& point);
/// For a table: "6 a year", "none seen", "all the time".
std::string rate_cell(const Grid& grid, const MeasuredSetting& point);
/// The number of settings for which the estimate cannot vouch.
std::size_t only_counted(const Grid& grid);
/// Whether the time and the rate of some setting are those of different states.
bool has_two_states(const Grid& grid);
/// The value of a parameter, also of a setting that is not listed.
GridValue value_in(const Grid& grid, const MeasuredSetting& point, std::size_t parameter);

/// What one limit judges of a setting: "in the state dead, it makes a false alarm once a year".
/// Empty if that is unknown. REQUIRES: Asked::has_further_limits().
std::string figure_clause(const Conclusion& conclusion, const MeasuredSetting& point,
                          std::size_t limit);

/// "It misses a limit: in the state dead, ...". Empty without an unseen_miss().
std::string unseen_miss_sentence(const Conclusion& conclusion, const MeasuredSetting& point);

/// The messages a second of some settings: "20 to 80 msg/s". Empty if they are unknown.
std::string load_words(const std::vector<const MeasuredSetting*>& points);

/// Messages per second, with two digits.
std::string messages_cell(const MeasuredSetting& point);
std::string_view verdict_name(Verdict standing);
/// A hint at --axis if this is the setting of a program, and nobody has given it. Otherwise empty.
std::string missing_axis(const Parameter& parameter, const std::string& value);

/// A detection time as `sweep`, `tune` and `check` print it. The time is a bound, so it is rounded
/// up, but never beyond a limit that it meets.
std::string format_detection_time(double seconds, double limit_s);
/// The same for a sentence, which also mentions a wide interval: "about 5 s (at most 5.6 s)".
std::string format_detection_time(const Estimate& seconds, double limit_s);
/// Like time_cell(point), with the time limit of the conclusion.
std::string time_cell(const Conclusion& conclusion, const MeasuredSetting& point);
/// "p99", "mean"
std::string percentile_name(const Grid& grid);
std::string percentile_name(Measure measure);
/// Makes the first letter a capital.
std::string capitalised(std::string text);
/// "99 % of crashes within 5 s", "a false alarm at most once a month".
std::string limit_words(const Grid& grid, const Limit& limit);

}  // namespace flatline::report
