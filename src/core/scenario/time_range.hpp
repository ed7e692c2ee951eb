#pragma once
// "10s..60s": durations that are evenly spread between two ends.

#include <string_view>

#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"

namespace flatline::scenario {

struct TimeRange {
  Duration shortest{}, longest{};
};

/// Whether the text is meant as a range. It may still be a wrong one.
bool is_time_range(std::string_view text);

/// The problem has no place. REQUIRES: is_time_range(text).
Result<TimeRange> parse_time_range(std::string_view text);

/// The pointer to the length of a fault, if `pointer` leads to that length or to the median or mean
/// of its distribution; else empty. A range replaces all of the distribution, its tail included.
std::string_view length_around(std::string_view pointer);

}  // namespace flatline::scenario
