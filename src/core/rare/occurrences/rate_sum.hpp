#pragma once
// Adds up the false alarms of the parts of a scenario.

#include <array>
#include <cstdint>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/qos/intervals.hpp"
#include "flatline/qos/tally.hpp"

namespace flatline::rare {

/// What one part adds to a row. Rates are per watched node (or pair) and month.
struct Addend {
  qos::Estimate alarms;
  std::array<double, qos::kCauses> by_cause{};
  std::int64_t seen = 0;  ///< False alarms that were simulated.
};

/// The addend of a world that was simulated in real proportions. `alarms`: its false alarms a
/// month.
Addend counted_addend(const qos::Tally& tally, std::size_t row, const qos::Estimate& alarms);

/// The parts are independent, so their uncertainties add in quadrature. The uncertainty of a part
/// without false alarms is its upper bound.
Addend sum_of(const std::vector<Addend>& parts);

}  // namespace flatline::rare
