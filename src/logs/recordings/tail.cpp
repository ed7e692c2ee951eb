#include "recordings/tail.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/base/portable.hpp"

namespace flatline::study {
namespace {

// A law that the tail may follow: 1 / (1 + shape x / scale)^(1 / shape) of its silences pass the
// threshold by more than x.
struct ParetoLaw {
  double shape = 0, scale = 0, weight = 0;

  [[nodiscard]] double log_beyond(double excess) const {
    return -portable::log1p(shape * std::max(0.0, excess) / scale) / shape;
  }
};

// A grid of laws with their posterior weights, which add up to 1.
std::vector<ParetoLaw> laws_of(const Tail& tail) {
  // Priors: a tail is no lighter than an exponential one, and its scale grows with its threshold.
  constexpr double kShape = 0.3, kShapeSpread = 0.25, kScale = 0.4, kLogScaleSpread = 1;
  constexpr double kShapeStep = 0.05, kScaleStep = 1.1, kLeastScale = 0.02, kMostScale = 4;
  constexpr int kShapes = 30;
  const double longest = *std::max_element(tail.lengths.begin(), tail.lengths.end());
  const auto log_normal = [](double z) { return -z * z / 2; };
  std::vector<ParetoLaw> laws;
  double most = -HUGE_VAL, sum = 0;
  for (double scale = kLeastScale * tail.threshold; scale < kMostScale * longest;
       scale *= kScaleStep) {
    for (int i = 0; i < kShapes; ++i) {
      ParetoLaw law{(i + 0.5) * kShapeStep, scale};
      double fit = -static_cast<double>(tail.lengths.size()) * portable::log(scale);
      for (const double length : tail.lengths)
        fit += (1 + law.shape) * law.log_beyond(length - tail.threshold);
      law.weight = fit / tail.lump + log_normal((law.shape - kShape) / kShapeSpread) +
                   log_normal(portable::log(scale / (kScale * tail.threshold)) / kLogScaleSpread);
      most = std::max(most, law.weight);
      laws.push_back(law);
    }
  }
  constexpr double kNegligible = 10;
  std::erase_if(laws, [&](const ParetoLaw& law) { return law.weight < most - kNegligible; });
  for (ParetoLaw& law : laws) sum += law.weight = portable::exp(law.weight - most);
  for (ParetoLaw& law : laws) law.weight /= sum;
  return laws;
}

}  // namespace

double cautious_count(const Tail& tail, const std::vector<Hurdle>& hurdles) {
  constexpr double kSure = 0.93, kLogisticOfNormal = 1.7, kLogRange = 60;
  constexpr int kHalvings = 24;
  // The number of silences in the tail is uncertain too: its logarithm is about normal.
  const double silences = static_cast<double>(tail.lengths.size()) + tail.lump / 2;
  const double steepness = kLogisticOfNormal * std::sqrt(silences / tail.lump);
  const std::vector<ParetoLaw> laws = laws_of(tail);
  std::vector<double> log_counts;
  for (const ParetoLaw& law : laws) {
    double share = portable::exp(-kLogRange);
    for (const Hurdle& hurdle : hurdles)
      share += hurdle.chance * portable::exp(law.log_beyond(hurdle.length - tail.threshold));
    log_counts.push_back(portable::log(silences * share));
  }
  double low = -kLogRange, high = kLogRange;
  for (int i = 0; i < kHalvings; ++i) {
    const double middle = (low + high) / 2;
    double below = 0;
    for (std::size_t k = 0; k < laws.size(); ++k)
      below += laws[k].weight / (1 + portable::exp(steepness * (log_counts[k] - middle)));
    (below < kSure ? low : high) = middle;
  }
  return portable::exp(high);
}

}  // namespace flatline::study
