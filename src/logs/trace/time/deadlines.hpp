#pragma once
// The deadlines that a user's own detector computed: a table with a row for each arrival of a
// trace.

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "flatline/base/result.hpp"

namespace flatline::trace {

struct Deadlines {
  static constexpr std::int64_t kNone = std::numeric_limits<std::int64_t>::max();
  static constexpr std::size_t kMostColumns = 256;

  std::vector<std::string> names;  ///< Of the columns with deadlines, without their units.
  std::vector<std::int64_t> lines;
  std::vector<std::int64_t> arrivals_ns;
  /// By column and row: from the arrival to its deadline, or kNone.
  std::vector<std::vector<std::int64_t>> waits_ns;
};

/// The first column has arrivals, and each other one deadlines by the same clock; columns named
/// sender, seq and sent are passed over. An empty field, inf, nan, none or never is no deadline.
/// Times are in the unit that the first name ends in, else in `unit`, else in seconds.
Result<Deadlines> read_deadlines(const std::string& path, const std::string& unit);

}  // namespace flatline::trace
