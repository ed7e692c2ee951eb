#include "rare/proposal_weights.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace flatline::rare {
namespace {

// Each way keeps this part of its first weight, because it may lead to what nobody has seen yet.
constexpr double kKept = 0.2;

double sum_of(const std::vector<double>& values) {
  return std::accumulate(values.begin(), values.end(), 0.0);
}

}  // namespace

std::size_t Mix::add(std::size_t ways, double weight) {
  const std::size_t first = weights_.size();
  weights_.resize(first + ways, weight / static_cast<double>(std::max<std::size_t>(1, ways)));
  first_weights_.insert(first_weights_.end(), weights_.begin() + static_cast<std::ptrdiff_t>(first),
                        weights_.end());
  blames_.resize(weights_.size());
  return first;
}

// The variance is least where each weight is proportional to the blame of its way. The geometric
// mean of both goes half the way there.
void Mix::learn() {
  std::vector<double> wanted(weights_.size());
  for (std::size_t way = 0; way < wanted.size(); ++way)
    wanted[way] = std::sqrt(weights_[way] * blames_[way]);
  std::fill(blames_.begin(), blames_.end(), 0);
  const double sum = sum_of(wanted), all = sum_of(first_weights_);
  if (sum <= 0 || !std::isfinite(sum)) return;
  for (std::size_t way = 0; way < wanted.size(); ++way)
    weights_[way] = kKept * first_weights_[way] + (1 - kKept) * all * wanted[way] / sum;
}

Mixes::Mixes(bool has_storms) {
  troubles.add(1, 1.5);
  weather.add(1, 1);
  weather.add(1, 1.5);
  weather.add(1, has_storms ? 1 : 0);
}

}  // namespace flatline::rare
