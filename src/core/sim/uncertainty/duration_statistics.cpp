// The mean, quantiles and tails of a distribution of durations, from formulas.
#include "sim/uncertainty/duration_statistics.hpp"

#include <algorithm>
#include <boost/math/special_functions/gamma.hpp>
#include <cmath>
#include <numeric>

namespace flatline::sim {
namespace {

using random::Distribution;
using random::Family;

double upper_normal(double z) {
  return std::erfc(z / std::sqrt(2.0)) / 2;
}

}  // namespace

DurationStatistics::DurationStatistics(const Distribution& law)
    : family_(law.family),
      value_(law.value.seconds()),
      second_(law.second.seconds()),
      shape_(law.shape),
      floor_(law.plus.seconds()) {
  const bool is_spread = family_ == Family::uniform ? second_ > value_ : second_ > 0;
  if ((family_ == Family::uniform || family_ == Family::normal) && !is_spread)
    family_ = Family::constant;
  if (family_ == Family::empirical) {
    std::vector<double> seconds;
    for (const std::int64_t ns : law.values.all())
      seconds.push_back(static_cast<double>(ns) * 1e-9);
    std::sort(seconds.begin(), seconds.end());
    recorded_ = std::make_shared<const std::vector<double>>(std::move(seconds));
  }
  if (family_ == Family::mixture) {
    double all = 0;
    for (const Distribution::Component& each : law.mixture) all += each.weight;
    std::vector<Component> components;
    for (const Distribution::Component& each : law.mixture)
      components.push_back({each.weight / all, DurationStatistics(each.of)});
    mixture_ = std::make_shared<const std::vector<Component>>(std::move(components));
  }
}

double DurationStatistics::longer(double seconds) const {
  if (std::isinf(seconds)) return 0;
  return seconds < floor_ ? 1 : longer_without_floor(seconds - floor_);
}

double DurationStatistics::longer_without_floor(double x) const {
  switch (family_) {
    case Family::constant:
      return x < value_ ? 1 : 0;
    case Family::uniform:
      return std::clamp((second_ - x) / (second_ - value_), 0.0, 1.0);
    case Family::exponential:
      return std::exp(-x / value_);
    case Family::normal:
      return upper_normal((x - value_) / second_) / upper_normal(-value_ / second_);
    case Family::lognormal:
      return x <= 0 ? 1 : upper_normal(std::log(x / value_) / shape_);
    case Family::gamma:
      return boost::math::gamma_q(shape_, x / value_);
    case Family::weibull:
      return std::exp(-std::pow(x / value_, shape_));
    case Family::pareto:
      return x <= value_ ? 1 : std::pow(value_ / x, shape_);
    case Family::empirical: {
      const auto above = std::upper_bound(recorded_->begin(), recorded_->end(), x);
      return static_cast<double>(recorded_->end() - above) /
             static_cast<double>(std::max<std::size_t>(1, recorded_->size()));
    }
    case Family::mixture:
      break;
  }
  double share = 0;
  for (const Component& each : *mixture_) share += each.weight * each.of.longer(x);
  return share;
}

double DurationStatistics::mean_s() const {
  return std::min(kLongestTime.seconds(), mean_without_floor() + floor_);
}

double DurationStatistics::mean_without_floor() const {
  switch (family_) {
    case Family::constant:
    case Family::exponential:
      return value_;
    case Family::uniform:
      return (value_ + second_) / 2;
    case Family::normal: {
      const double z = value_ / second_;
      return value_ + second_ * std::exp(-z * z / 2) / std::sqrt(2 * M_PI) / upper_normal(-z);
    }
    case Family::lognormal:
      return value_ * std::exp(shape_ * shape_ / 2);
    case Family::gamma:
      return value_ * shape_;
    case Family::weibull:
      return value_ * std::tgamma(1 + 1 / shape_);
    case Family::pareto:
      return shape_ > 1 ? value_ * shape_ / (shape_ - 1) : kLongestTime.seconds();
    case Family::empirical:
      return std::accumulate(recorded_->begin(), recorded_->end(), 0.0) /
             static_cast<double>(std::max<std::size_t>(1, recorded_->size()));
    case Family::mixture:
      break;
  }
  double mean = 0;
  for (const Component& each : *mixture_) mean += each.weight * each.of.mean_s();
  return mean;
}

double DurationStatistics::exceeded_s(double share) const {
  constexpr int kHalvings = 50;
  double below = 1e-9, above = kLongestTime.seconds();
  for (int i = 0; i < kHalvings; ++i) {
    const double middle = std::sqrt(below * above);
    (longer(middle) > share ? below : above) = middle;
  }
  return above;
}

double DurationStatistics::mean_of_longest_s(double share) const {
  if (share >= 1) return mean_s();
  // The mean of a tail is start + area / share, where the area is the integral of the survival
  // function from the start on. The trapezoids of the integral grow geometrically.
  constexpr double kStep = 1.05, kNothing = 1e-4;
  const double above = exceeded_s(share);
  double area = 0;
  double left = longer(above);
  for (double x = above; left > kNothing * share && x < kLongestTime.seconds(); x *= kStep) {
    const double next = longer(x * kStep);
    area += (left + next) / 2 * x * (kStep - 1);
    left = next;
  }
  return above + area / share;
}

}  // namespace flatline::sim
