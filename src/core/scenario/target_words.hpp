#pragma once
// The limit of a target, in the unit in which the user counts.

#include <cstddef>
#include <string>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "flatline/scenario/target.hpp"

namespace flatline::scenario {

/// The limit of a target: "30 s", "once a month", "twice a week in the cluster".
std::string limit_text(const Target& target);

/// The share of crashes that a target is about, as digits: "99" for 99 %, "999" for 99.9 %. Empty
/// if it is about no quantile.
std::string quantile_digits(const Target& target);

/// The period in which a target counts false alarms. Empty for a limit on a time.
RatePeriod rate_period_of(const Target& target);

/// How many false alarms per node and month are one of those that a target counts, in a cluster of
/// so many nodes.
inline double monthly_per(const Target& target, std::size_t nodes) {
  if (!target.of_cluster()) return 1;
  return kWeeksOfMonth / static_cast<double>(nodes);
}

}  // namespace flatline::scenario
