#pragma once
// How often an accrual detector is really wrong when mean and deviation come from a window of
// samples. The threshold promises 10^-threshold (Hayashibara et al., SRDS 2004); a short window
// breaks the promise.

#include <boost/math/distributions/normal.hpp>
#include <boost/math/distributions/students_t.hpp>
#include <cmath>
#include <cstdint>

#include "flatline/base/check.hpp"

namespace flatline::oracle {

/// How the window's standard deviation is normalised.
enum class Deviation {
  sample,      ///< Divided by n - 1.
  population,  ///< Divided by n, as Akka does.
};

/// Pr(the next inter-arrival time crosses the threshold) for independent normal inter-arrivals and
/// a window of n: Pr(t(n - 1) > z / sqrt(1 + 1 / n)), z the normal quantile of 10^-threshold; for
/// the population deviation z is first multiplied by sqrt((n - 1) / n). REQUIRES: threshold > 0 and
/// at most 300, n >= 2.
inline double phi_normal_false_positive(double threshold, std::int64_t n, Deviation deviation) {
  FLATLINE_CHECK(threshold > 0 && threshold <= 300, "a threshold lies in (0, 300]");
  FLATLINE_CHECK(n >= 2, "a deviation needs two samples");
  namespace math = boost::math;
  const auto size = static_cast<double>(n);
  double z = math::quantile(math::complement(math::normal(), std::pow(10.0, -threshold)));
  if (deviation == Deviation::population) z *= std::sqrt((size - 1) / size);
  return math::cdf(math::complement(math::students_t(size - 1), z / std::sqrt(1 + 1 / size)));
}

/// The same for independent exponential inter-arrivals and phi from the window's mean:
/// (1 + threshold ln 10 / n)^-n. REQUIRES: threshold > 0, n >= 1.
inline double phi_exponential_false_positive(double threshold, std::int64_t n) {
  FLATLINE_CHECK(threshold > 0 && n >= 1, "a threshold is positive and a mean needs a sample");
  const auto size = static_cast<double>(n);
  return std::exp(-size * std::log1p(threshold * std::log(10.0) / size));
}

}  // namespace flatline::oracle
