#pragma once
// Estimates rates of false alarms that are too rare to be counted. Short episodes of one watched
// node are steered into trouble, and each false alarm is weighted by its likelihood ratio
// (importance sampling). docs/reference/ESTIMATES.md describes the method and its limits.

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/scenario/scenario.hpp"
#include "qos/intervals.hpp"

namespace flatline::rare {

/// The false alarms of one row.
struct Rate {
  /// False alarms in 30 days: per pair, or per node for the states first, majority and all. A rate
  /// far below the target rate has only an upper bound. All parts are empty if no estimate was
  /// possible.
  qos::Estimate monthly;
  std::array<double, qos::kCauses> shares{};  ///< By cause. They add up to 1 if there is a mean.
};

/// Why the false alarms of a scenario cannot be estimated, as a clause; empty if they can.
std::string obstacle_in(const scenario::Scenario& scenario);

/// Whether an interval is as precise as a target of `down_to` false alarms a month requires: its
/// upper end is at most twice its lower end, or lies below that rate.
bool is_tight(const qos::Estimate& monthly, double down_to);

/// Receives the share of the work that is done, and returns whether to go on.
using GoOn = std::function<bool(double done)>;

/// About how many nanoseconds of one core an estimate takes.
double expected_ns(const scenario::Scenario& scenario, std::size_t settings);

}  // namespace flatline::rare
