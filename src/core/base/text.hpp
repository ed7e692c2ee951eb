#pragma once
// Durations and names as people write them. Used by scenario files, the command line and reports
// alike.

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"

namespace flatline {

/// Reads a duration with a unit, as people type it: "100ms", "1.5 s", "1m30s", "1 hour 30 minutes",
/// "1,5 s", "PT1M30S", "00:01:30". Larger units come first, each at most once; a month has 30 days
/// and a year 365. It must come to a whole number of nanoseconds ("0.5ns" is refused). Fails on: no
/// unit, unknown unit, two readings ("1,500s", "5M", "1:30"), negative, more than kLongestTime, not
/// a number. The problem carries message and expectation only; the caller adds the place.
Result<Duration> parse_duration(std::string_view text);

/// The unit of time of that name, in any of its spellings: "ms", "Minutes", "wk".
std::optional<Duration> unit_named(std::string_view name);

/// Writes a duration so that parse_duration gives it back: "1m30s", "1.5s", "250ms", "0s"; a
/// leading "-" if it is negative (which parse_duration refuses).
std::string format_duration(Duration d);

/// A measured duration in three digits: "10ms" for 10.00251 ms, "1m58s".
std::string rough_duration(Duration d);

/// Reads a finite decimal number ("0.05", "1e-3"), all of `text`.
Result<double> parse_number(std::string_view text);

/// Reads a whole number from 0 to 2^63 - 1, all of `text`.
Result<std::int64_t> parse_count(std::string_view text);

/// The same as people type them, with blanks around them or marks between thousands: "1,500",
/// "10 000"; a number may have a decimal comma, "0,7".
Result<double> parse_typed_number(std::string_view text);
Result<std::int64_t> parse_typed_count(std::string_view text);

/// Reads a part of the whole: "0.01", "1%", "1 %", "200ppm".
Result<double> parse_share(std::string_view text);

/// `text` with one plain blank for every run of blanks, and none at its ends.
std::string plain_blanks(std::string_view text);

/// The name nearest to `name` (edit distance at most a third of its length, at least 2), or "" if
/// none is near.
std::string nearest_name(std::string_view name, std::span<const std::string> known);

/// A number with `digits` significant digits, never locale-dependent: "0.0301", "1e-09", "inf".
/// Large ones have an exponent from 1e+10 on.
std::string format_number(double value, int digits = 10);

}  // namespace flatline
