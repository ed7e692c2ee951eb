#pragma once
// The rows that the charts of detectors compare, by condition.

#include <cstddef>
#include <string>
#include <vector>

#include "report/terms.hpp"

namespace flatline::report {

/// One row as a point of the chart.
struct TradePoint {
  std::size_t row = 0;     ///< Index in Rows::rows.
  Estimate latency;        ///< Seconds.
};

/// The points that are compared with each other: same state, same condition of the world.
struct TradeGroup {
  std::string condition;           ///< As condition_text; empty if no condition varies.
  std::vector<TradePoint> points;  ///< In the order of the rows.
};

/// All rows of `state` that have a latency and a rate (or its bound), grouped by condition in order
/// of appearance.
std::vector<TradeGroup> trade_off(const Rows& rows, const std::string& state, Measure latency);

}  // namespace flatline::report
