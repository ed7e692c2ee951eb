#pragma once
// Trials of real systems, and how to hold a simulation against them.

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <vector>

#include "core/against_originals/vectors.hpp"
#include "support/catch.hpp"

namespace flatline::golden {

/// The mean, the median and the 90 % quantile, in seconds.
struct Times {
  double mean = 0, p50 = 0, p90 = 0;
};

inline Times times_of(std::vector<double> seconds) {
  std::sort(seconds.begin(), seconds.end());
  const auto quantile = [&](double q) {
    const double place = q * static_cast<double>(seconds.size() - 1);
    const auto below = static_cast<std::size_t>(place);
    const double above = seconds[std::min(below + 1, seconds.size() - 1)];
    return seconds[below] + (place - std::floor(place)) * (above - seconds[below]);
  };
  const double sum = std::accumulate(seconds.begin(), seconds.end(), 0.0);
  return {sum / static_cast<double>(seconds.size()), quantile(0.5), quantile(0.9)};
}

/// Within this share of what was measured.
inline void check_times(const Times& simulated, const Times& real, double share) {
  CHECK(std::abs(simulated.mean - real.mean) <= share * real.mean);
  CHECK(std::abs(simulated.p50 - real.p50) <= share * real.p50);
  CHECK(std::abs(simulated.p90 - real.p90) <= share * real.p90);
}

/// P(X <= k) of a Poisson law.
inline double poisson_below(double mean, int k) {
  double term = std::exp(-mean), sum = term;
  for (int i = 1; i <= k; ++i) sum += term *= mean / i;
  return sum;
}

/// Whether `count` events are what a mean of `expected` gives, but for one case in a hundred.
inline bool is_likely(double expected, int count) {
  const double below = poisson_below(expected, count);
  const double above = count == 0 ? 1 : 1 - poisson_below(expected, count - 1);
  return below > 0.005 && above > 0.005;
}

/// The same for `count` of `trials` that each end so with probability `share`.
inline bool is_likely(double share, int count, int trials) {
  const auto below = [&](int k) {
    double sum = 0;
    for (int i = 0; i <= k; ++i) {
      sum += std::exp(std::lgamma(trials + 1) - std::lgamma(i + 1) - std::lgamma(trials - i + 1) +
                      i * std::log(share) + (trials - i) * std::log1p(-share));
    }
    return sum;
  };
  if (share <= 0) return count == 0;
  if (share >= 1) return count == trials;
  return below(count) > 0.005 && (count == 0 || 1 - below(count - 1) > 0.005);
}

}  // namespace flatline::golden
