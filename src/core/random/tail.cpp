// Finds the samples that exceed a limit from their raw draws, without computing each sample.
#include "flatline/random/tail.hpp"

#include <utility>

#include "random/part.hpp"

namespace flatline::random {
namespace {

// The share of all draws that lie in [first, last].
double share_of_draws(std::uint64_t first, std::uint64_t last) {
  return (static_cast<double>(last - first) + 1) * 0x1p-64;
}

// REQUIRES: samples rise with their draws, and the largest is above the limit.
std::uint64_t least_draw_above(const Sampler& law, std::int64_t limit_ns) {
  std::uint64_t low = 0, high = UINT64_MAX;
  while (low < high) {
    const std::uint64_t middle = low + (high - low) / 2;
    if (law(middle) > limit_ns) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

}  // namespace

double share_above(const Sampler& law, Duration length) {
  if (law.max_ns() <= length.ns) return 0;
  return share_of_draws(least_draw_above(law, length.ns), UINT64_MAX);
}

Tail::Tail(Sampler law, std::int64_t limit_ns) : law_(std::move(law)), limit_ns_(limit_ns) {
  const Sampler::Table& table = law_.table();
  if (table.max <= limit_ns) {
    least_ = UINT64_MAX;
    return;
  }
  if (table.kind != Sampler::Table::Kind::mixture) {
    least_ = least_draw_above(law_, limit_ns);
    share_ = share_of_draws(least_, UINT64_MAX);
    return;
  }
  std::uint64_t begin = 0;
  for (std::size_t c = 0; c < table.components.size(); ++c) {
    const Tail part(table.components[c], limit_ns);
    const std::uint64_t end = c + 1 < table.components.size() ? table.thresholds[c] : UINT64_MAX;
    share_ += part.share_ * share_of_draws(begin, end);
    least_each_.push_back(part.least_);
    begin = end;
  }
}

std::int64_t Tail::limit_for(const Sampler& law, double share) {
  std::int64_t low = law.min_ns(), high = law.max_ns();
  while (low < high) {
    const std::int64_t middle = low + (high - low) / 2;
    if (Tail(law, middle).share() <= share) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

std::uint64_t Tail::count_until(const Stream& draws, std::uint64_t first, std::uint64_t n) const {
  if (share_ == 0) return n;
  if (least_each_.empty()) return draws.count_until(first, n, least_);
  return count_in_mixture(draws, first, n);
}

std::uint64_t Tail::count_in_mixture(const Stream& draws, std::uint64_t first,
                                     std::uint64_t n) const {
  const std::vector<std::uint64_t>& thresholds = law_.table().thresholds;
  const std::size_t last = least_each_.size() - 1;
  for (std::uint64_t i = 0; i < n; ++i) {
    const std::uint64_t bits = draws.bits(first + i);
    std::size_t component = 0;
    for (std::size_t c = 0; c < last; ++c) component += bits >= thresholds[c] ? 1u : 0u;
    if (rehash(bits) >= least_each_[component] && law_(bits) > limit_ns_) return i;
  }
  return n;
}

}  // namespace flatline::random
