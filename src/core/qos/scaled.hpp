#pragma once
// Scales an estimate and its confidence interval by a factor, to convert it to another unit.

#include <optional>

#include "qos/intervals.hpp"

namespace flatline::qos {

/// Multiplies the value and both ends of its interval. REQUIRES: factor >= 0.
inline Estimate times(const Estimate& estimate, double factor) {
  const auto scale = [&](std::optional<double> x) { return x ? std::optional(*x * factor) : x; };
  return {scale(estimate.mean), scale(estimate.lo), scale(estimate.hi)};
}

}  // namespace flatline::qos
