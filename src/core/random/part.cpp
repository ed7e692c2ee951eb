// Takes a distribution apart, into the components of a mixture or a range of its quantiles.
#include "random/part.hpp"

#include "flatline/base/check.hpp"

namespace flatline::random {
namespace {

constexpr double kDraws = 18446744073709551616.0;  // 2^64
constexpr std::uint64_t kLast = ~std::uint64_t{0};

// The draw that a share `above` of all draws exceeds.
std::uint64_t draw_with(double above) {
  const double higher = above * kDraws;
  return higher >= kDraws ? 0 : kLast - static_cast<std::uint64_t>(higher);
}

}  // namespace

std::vector<Distribution::Component> plain_parts(const Distribution& law) {
  if (law.family != Family::mixture) return {{1, law}};
  std::vector<Distribution::Component> out;
  double sum = 0;
  for (const Distribution::Component& one : law.mixture) sum += one.weight;
  for (const Distribution::Component& one : law.mixture) {
    Distribution shifted = one.of;
    shifted.plus = shifted.plus + law.plus;
    for (Distribution::Component part : plain_parts(shifted)) {
      part.weight *= one.weight / sum;
      out.push_back(std::move(part));
    }
  }
  return out;
}

Distribution longest_between(const Sampler& law, double most, double least, std::size_t count) {
  FLATLINE_CHECK(0 <= least && least < most && most <= 1 && count > 0, "a part of a law");
  Distribution out;
  out.family = Family::empirical;
  for (std::size_t i = 0; i < count; ++i) {
    const double above =
        least + (most - least) * (static_cast<double>(i) + 0.5) / static_cast<double>(count);
    out.values.push_back(law(draw_with(above)));
  }
  return out;
}

}  // namespace flatline::random
