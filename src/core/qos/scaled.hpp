#pragma once
// Scales and averages estimates, together with their confidence intervals.

#include <optional>

#include "qos/intervals.hpp"

namespace flatline::qos {

/// Multiplies the value and both ends of its interval. REQUIRES: factor >= 0.
inline Estimate times(const Estimate& estimate, double factor) {
  const auto scale = [&](std::optional<double> x) { return x ? std::optional(*x * factor) : x; };
  return {scale(estimate.mean), scale(estimate.lo), scale(estimate.hi)};
}

/// A weighted mean of estimates. The ends of their intervals are averaged too. That holds if one
/// fault strikes all of them at once, and is a little too wide if none does.
class WeightedMean {
 public:
  void add(double weight, const Estimate& one) {
    weights_ += weight;
    is_seen_ = is_seen_ || one.mean;
    is_bounded_ = is_bounded_ && one.hi;
    mean_ += weight * one.mean.value_or(0);
    lo_ += weight * one.lo.value_or(0);
    hi_ += weight * one.hi.value_or(0);
  }

  [[nodiscard]] Estimate result() const {
    const auto part = [&](bool is_known, double sum) {
      return is_known && weights_ > 0 ? std::optional(sum / weights_) : std::nullopt;
    };
    return {part(is_seen_, mean_), part(is_seen_ && is_bounded_, lo_), part(is_bounded_, hi_)};
  }

 private:
  double weights_ = 0, mean_ = 0, lo_ = 0, hi_ = 0;
  bool is_seen_ = false, is_bounded_ = true;
};

}  // namespace flatline::qos
