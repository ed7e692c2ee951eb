#pragma once
// Parses one cell of a table as a missing value, a success or failure, a number or a duration.

#include <cstdint>
#include <optional>
#include <string_view>

#include "flatline/base/time.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {

/// Whether the cell stands for a value that is not there: "", "-", "n/a".
bool is_blank_cell(std::string_view cell);
/// The same, or a word for a failed heartbeat, such as "timeout".
bool is_missing(std::string_view cell);
/// Whether it is "ok", "success" or a code of HTTP from 200 to 299.
bool says_success(std::string_view cell);
/// Whether it is "timeout", "failed", "connection refused" or the like.
bool says_failure(std::string_view cell);
/// The same in a column of results, where "error" and "false" count too.
bool is_bad_result(std::string_view cell);
/// Whether it has three digits, of which the first is one of `first`.
bool is_http_code(std::string_view cell, std::string_view first);

/// The cell as a whole number from 0 on, also "8123.0", "8.123E+03" and "8,123".
std::optional<std::int64_t> read_whole(std::string_view cell, NumberStyle style);

/// A column that says how long something lasted.
struct LengthField {
  std::size_t column = 0;
  NumberStyle style;
  std::optional<Duration> unit;        ///< For numbers without a unit.
  std::optional<Duration> clock_unit;  ///< For the last part of "05:42".
};
/// The length in ns: "342,7", "5m42s", "15 hrs, 38 mins", "1 day, 0:05:42", "PT5M". Nothing if the
/// cell is no length from 0 to kLongestTime, or if its unit is not known.
std::optional<std::int64_t> length_in(std::string_view cell, const LengthField& field);

}  // namespace flatline::trace
