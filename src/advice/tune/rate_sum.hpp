#pragma once
// False alarms of the parts of a scenario, added up to those of the whole.

#include <array>
#include <cstdint>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/qos/intervals.hpp"
#include "flatline/qos/tally.hpp"

namespace flatline::study {

/// What one part adds to a row: all numbers are of one watched node (or pair) in a month.
struct Addend {
  qos::Estimate alarms;
  std::array<double, qos::kCauses> by_cause{};
  double ended = 0,
         lasted_s = 0;    ///< Of the false alarms that ended: their number and whole length.
  std::int64_t seen = 0;  ///< False alarms that were simulated.
};

/// Of a world that was simulated as it is. `alarms`: its false alarms a month.
Addend of_time(const qos::Tally& tally, std::size_t row, const qos::Estimate& alarms);

/// The sum. Parts are independent: the squares of their doubts add up. Where a part showed nothing,
/// its doubt is what it may still hide.
Addend sum_of(const std::vector<Addend>& parts);

}  // namespace flatline::study
