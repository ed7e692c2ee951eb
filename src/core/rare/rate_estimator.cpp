// Turns the weighted false alarms of independent runs into a rate with a confidence interval.
#include "rare/rate_estimator.hpp"

#include <algorithm>
#include <cmath>

namespace flatline::rare {
namespace {

// More than the 1.96 of a normal distribution: the variance is itself estimated, from skewed
// weights.
constexpr double kDeviations = 2.2;
// Episodes only approximate an endless run. This cap keeps every interval at about 2 % or wider.
constexpr double kMostEffectiveCount = 10'000;

// A quantile of the gamma distribution, divided by its shape (Wilson and Hilferty, 1931).
double gamma_factor(double shape, double deviations) {
  const double root = 1 - 1 / (9 * shape) + deviations / (3 * std::sqrt(shape));
  return std::max(0.0, root * root * root);
}

qos::Estimate around(double mean, double count) {
  return {mean, mean * gamma_factor(count, -kDeviations),
          mean * (count + 1) / count * gamma_factor(count + 1, kDeviations)};
}

}  // namespace

qos::Estimate interval_around(double mean, double variance) {
  return around(mean, 1 / (variance / mean / mean + 1 / kMostEffectiveCount));
}

void RateEstimator::add(std::size_t of_class, const std::array<double, qos::kCauses>& monthly,
                        double heard) {
  Sums& sums = classes_[of_class];
  double all = 0;
  for (std::size_t c = 0; c < qos::kCauses; ++c) {
    sums.by_cause[c] += monthly[c];
    all += monthly[c];
  }
  sums.runs += 1;
  sums.heard += heard;
  sums.monthly += all;
  sums.squares += all * all;
}

double RateEstimator::Sums::variance_of_mean() const {
  if (runs < 2) return squares;
  return std::max(0.0, squares - monthly * monthly / runs) / (runs * (runs - 1));
}

double RateEstimator::sum_of_means(double Sums::* value) const {
  double sum = 0;
  for (const Sums& sums : classes_) sum += sums.runs > 0 ? sums.*value / sums.runs : 0;
  return sum;
}

double RateEstimator::effective_count() const {
  double variance = 0;
  for (const Sums& sums : classes_) variance += sums.variance_of_mean();
  const double square = mean() * mean();
  return square > 0 ? square / (variance + square / kMostEffectiveCount) : 0;
}

std::size_t RateEstimator::least_known() const {
  const auto gain = [](const Sums& sums) { return sums.variance_of_mean() / (sums.runs + 1); };
  return static_cast<std::size_t>(std::ranges::max_element(classes_, {}, gain) - classes_.begin());
}

Rate RateEstimator::rate() const {
  Rate out;
  const double count = effective_count();
  if (count <= 0 || heard() <= 0) return out;
  const double all = mean();
  out.monthly = around(all / heard(), count);
  for (const Sums& sums : classes_) {
    for (std::size_t c = 0; c < qos::kCauses && sums.runs > 0; ++c)
      out.shares[c] += sums.by_cause[c] / sums.runs / all;
  }
  return out;
}

}  // namespace flatline::rare
