#pragma once
// Rounds confidence bounds, so that a fit writes the same bytes on every machine.

#include "base/text.hpp"
#include "qos/intervals.hpp"

namespace flatline::fit {

/// `bounds` with ten digits. Further digits come from libm, and depend on the processor.
inline qos::Bounds rounded_bounds(const qos::Bounds& bounds) {
  const auto in_ten = [](double x) { return parse_number(format_number(x, 10)).value(); };
  return {in_ten(bounds.lo), in_ten(bounds.hi)};
}

}  // namespace flatline::fit
