// Estimates how often silences exceed lengths that a recording is too short to show. The excess x
// over a threshold follows a generalised Pareto distribution:
//   P(excess > x) = (1 + shape * x / scale)^(-1 / shape)
// Each point of a grid of shapes and scales is weighted by prior times likelihood, and predicts a
// count. Bisection finds the quantile kSure of that count.

#include "recordings/tail.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/portable.hpp"

namespace flatline::study {

double TailPosterior::Pareto::log_beyond(double excess) const {
  return -portable::log1p(shape * std::max(0.0, excess) / scale) / shape;
}

TailPosterior::TailPosterior(Tail tail) : tail_(std::move(tail)) {
  // Priors: a tail is no lighter than an exponential one, and its scale grows with its threshold.
  constexpr double kShape = 0.3, kShapeSpread = 0.25, kScale = 0.4, kLogScaleSpread = 1;
  constexpr double kShapeStep = 0.05, kScaleStep = 1.1, kLeastScale = 0.02, kMostScale = 4;
  constexpr int kShapes = 30;
  const double longest = *std::max_element(tail_.lengths.begin(), tail_.lengths.end());
  const auto log_normal = [](double z) { return -z * z / 2; };
  double most = -HUGE_VAL, sum = 0;
  for (double scale = kLeastScale * tail_.threshold; scale < kMostScale * longest;
       scale *= kScaleStep) {
    for (int i = 0; i < kShapes; ++i) {
      Pareto pareto{(i + 0.5) * kShapeStep, scale};
      double fit = -static_cast<double>(tail_.lengths.size()) * portable::log(scale);
      for (const double length : tail_.lengths)
        fit += (1 + pareto.shape) * pareto.log_beyond(length - tail_.threshold);
      pareto.weight =
          fit / tail_.burst_size + log_normal((pareto.shape - kShape) / kShapeSpread) +
          log_normal(portable::log(scale / (kScale * tail_.threshold)) / kLogScaleSpread);
      most = std::max(most, pareto.weight);
      grid_.push_back(pareto);
    }
  }
  constexpr double kNegligible = 10;
  std::erase_if(grid_, [&](const Pareto& pareto) { return pareto.weight < most - kNegligible; });
  for (Pareto& pareto : grid_) sum += pareto.weight = portable::exp(pareto.weight - most);
  for (Pareto& pareto : grid_) pareto.weight /= sum;
}

double TailPosterior::cautious_count(const std::vector<SilenceThreshold>& thresholds) const {
  constexpr double kSure = 0.93, kLogisticOfNormal = 1.7, kLogRange = 60;
  constexpr int kHalvings = 24;
  // The number of silences in the tail is uncertain too. Its logarithm is about normal.
  const double silences = static_cast<double>(tail_.lengths.size()) + tail_.burst_size / 2;
  const double steepness = kLogisticOfNormal * std::sqrt(silences / tail_.burst_size);
  std::vector<double> log_counts;
  for (const Pareto& pareto : grid_) {
    double share = portable::exp(-kLogRange);
    for (const SilenceThreshold& threshold : thresholds)
      share +=
          threshold.chance * portable::exp(pareto.log_beyond(threshold.length - tail_.threshold));
    log_counts.push_back(portable::log(silences * share));
  }
  double low = -kLogRange, high = kLogRange;
  for (int i = 0; i < kHalvings; ++i) {
    const double middle = (low + high) / 2;
    double below = 0;
    for (std::size_t k = 0; k < grid_.size(); ++k)
      below += grid_[k].weight / (1 + portable::exp(steepness * (log_counts[k] - middle)));
    (below < kSure ? low : high) = middle;
  }
  return portable::exp(high);
}

}  // namespace flatline::study
