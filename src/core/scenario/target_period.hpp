#pragma once
// The period in which a user counts the false alarms of a target: the day of "5000/day".

#include <string>

#include "flatline/scenario/target.hpp"

namespace flatline::scenario {

struct TargetPeriod {
  double count = 0;   ///< The limit in this period, as it was typed.
  double factor = 1;  ///< Turns a figure in the unit of Target::most into a count in this period.
  std::string text;   ///< "a day", "in 1000 hours"
  std::string typed;  ///< "day", "1000h"
};

/// A target that nobody typed has the period of its column. REQUIRES: target.is_rate().
TargetPeriod period_of(const Target& target);

/// Target::text with a rate in its own period: "false_alarms <= 5000 per cluster-day".
std::string text_as_typed(const Target& target);

}  // namespace flatline::scenario
