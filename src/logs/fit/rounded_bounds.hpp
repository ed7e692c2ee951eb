#pragma once
// Confidence bounds as a fit may write them.

#include "flatline/base/text.hpp"
#include "flatline/qos/intervals.hpp"

namespace flatline::fit {

/// `bounds` in ten digits. Their last ones come from libm, and depend on the processor.
inline qos::Bounds rounded_bounds(const qos::Bounds& bounds) {
  const auto in_ten = [](double x) { return parse_number(format_number(x, 10)).value(); };
  return {in_ten(bounds.lo), in_ten(bounds.hi)};
}

}  // namespace flatline::fit
