// Draws from the upper tails of a distribution, by limiting the uniform draw behind each sample.
#include "rare/tails.hpp"

#include <algorithm>

#include "random/part.hpp"

namespace flatline::rare {
namespace {

constexpr double kDraws = 0x1p64;

}  // namespace

std::uint64_t bits_below_share(double share) {
  return share < 1 ? UINT64_MAX - static_cast<std::uint64_t>(share * kDraws) : 0;
}

Tails::Tails(const random::Sampler& distribution) : distribution_(distribution) {
  add_parts(distribution, 1);
}

void Tails::add_parts(const random::Sampler& distribution, double weight) {
  const random::Sampler::Table& table = distribution.table();
  if (table.kind != random::Sampler::Table::Kind::mixture)
    return parts_.push_back({weight, distribution});
  std::uint64_t from = 0;
  for (std::size_t i = 0; i < table.components.size(); ++i) {
    const std::uint64_t to = i + 1 < table.components.size() ? table.thresholds[i] : UINT64_MAX;
    add_parts(table.components[i], weight * static_cast<double>(to - from) / kDraws);
    from = to;
  }
}

Tails::Tail Tails::above(Duration length) const {
  Tail tail{length, 0, {}, {}};
  for (const Part& part : parts_) {
    tail.of_part.push_back(random::share_above(part.sampler, length));
    tail.chances.push_back(part.weight * tail.of_part.back());
    tail.share += tail.chances.back();
  }
  for (double& chance : tail.chances) chance = tail.share > 0 ? chance / tail.share : 0;
  return tail;
}

Tails::Tail Tails::with_share(double share) const {
  std::int64_t low = 0, high = std::max<std::int64_t>(0, distribution_.max_ns() - 1);
  while (low < high) {
    const std::int64_t middle = low + (high - low) / 2;
    if (above({middle}).share <= share) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return above({low});
}

world::Transmission::Delay Tails::draw(const Tail& tail, SequentialDraws& draws) const {
  const std::size_t part = draws.pick(tail.chances);
  const std::uint64_t bits = bits_below_share(draws.uniform() * tail.of_part[part]);
  // Rounding must not take the sample out of its tail.
  return {std::max(Duration{parts_[part].sampler(bits)}, tail.above + nanoseconds(1)), bits};
}

world::Transmission::Delay Tails::draw(const Tail& outer, const Tail& inner,
                                       SequentialDraws& draws) const {
  std::vector<double> chances;
  chances.reserve(parts_.size());
  for (std::size_t i = 0; i < parts_.size(); ++i)
    chances.push_back(parts_[i].weight * (outer.of_part[i] - inner.of_part[i]));
  const std::size_t part = draws.pick(chances, outer.share - inner.share);
  const double width = outer.of_part[part] - inner.of_part[part];
  const std::uint64_t bits = bits_below_share(inner.of_part[part] + draws.uniform() * width);
  return {
      std::clamp(Duration{parts_[part].sampler(bits)}, outer.above + nanoseconds(1), inner.above),
      bits};
}

double Tails::likelihood_ratio(Duration length, std::span<const double> weights) const {
  double sum = 0;
  for (std::size_t i = 0; i < tails_.size() && length > tails_[i].above; ++i)
    sum += weights[i] / tails_[i].share;
  return sum;
}

}  // namespace flatline::rare
