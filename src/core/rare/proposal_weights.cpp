#include "rare/proposal_weights.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace flatline::rare {
namespace {

// Each proposal keeps this share of its first weight, because it may lead to false alarms that no
// run has shown yet.
constexpr double kKept = 0.2;

double sum_of(const std::vector<double>& values) {
  return std::accumulate(values.begin(), values.end(), 0.0);
}

}  // namespace

std::size_t ProposalWeights::add(std::size_t count, double weight) {
  const std::size_t first = weights_.size();
  weights_.resize(first + count, weight / static_cast<double>(std::max<std::size_t>(1, count)));
  first_weights_.insert(first_weights_.end(), weights_.begin() + static_cast<std::ptrdiff_t>(first),
                        weights_.end());
  variances_.resize(weights_.size());
  return first;
}

// The total variance is least if each weight is proportional to the variance that its proposal
// adds. The geometric mean of weight and variance moves halfway towards that.
void ProposalWeights::learn() {
  std::vector<double> wanted(weights_.size());
  for (std::size_t proposal = 0; proposal < wanted.size(); ++proposal)
    wanted[proposal] = std::sqrt(weights_[proposal] * variances_[proposal]);
  std::fill(variances_.begin(), variances_.end(), 0);
  const double sum = sum_of(wanted), all = sum_of(first_weights_);
  if (sum <= 0 || !std::isfinite(sum)) return;
  for (std::size_t proposal = 0; proposal < wanted.size(); ++proposal)
    weights_[proposal] =
        kKept * first_weights_[proposal] + (1 - kKept) * all * wanted[proposal] / sum;
}

Proposals::Proposals(bool may_force_all_links) {
  troubles.add(1, 1.5);
  forcing.add(1, 1);
  forcing.add(1, 1.5);
  forcing.add(1, may_force_all_links ? 1 : 0);
}

}  // namespace flatline::rare
