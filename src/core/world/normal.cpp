#include "world/normal.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>

#include "base/lanes.hpp"
#include "base/plain_math.hpp"
#include "world/laws.hpp"
#include "world/part.hpp"

namespace flatline::world {
namespace {

// The normal law in units of 2^-32 deviations. Laws of durations are cut at zero: its mean lies 12
// deviations up, beyond what a draw reaches.
constexpr std::int64_t kUnit = std::int64_t{1} << 32;
constexpr std::int64_t kCentre = 12 * kUnit;

const random::Sampler& normal_law() {
  static const random::Sampler kLaw = [] {
    random::Distribution law;
    law.family = random::Family::normal;
    law.value = {kCentre};
    law.second = {kUnit};
    return compiled(law);
  }();
  return kLaw;
}

// Samples lie below 2^52, so they are the low bits of a double. Vector lanes have no conversion.
double deviations_of(std::int64_t sample) {
  const double shifted = std::bit_cast<double>(sample | std::bit_cast<std::int64_t>(0x1p52));
  return (shifted - (0x1p52 + kCentre)) * 0x1p-32;
}

// The tail of the normal law at equal steps, with its slope there.
class TailTable {
 public:
  TailTable() {
    for (std::size_t i = 0; i < knots_.size(); ++i) {
      const double z = static_cast<double>(i) / kSteps;
      knots_[i] = {normal_tail(z), -normal_density(z) / kSteps};
    }
  }
  /// REQUIRES: 0 <= z < kEnd.
  [[nodiscard]] double operator()(double z) const {
    const double place = z * kSteps;
    const auto i = static_cast<int>(place);
    const double x = place - i;
    const Knot* const knot = knots_.data() + i;
    const double from = knot[0].tail, slope_from = knot[0].slope;
    const double to = knot[1].tail, slope_to = knot[1].slope;
    // Hermite's cubic.
    const double rest = 1 - x;
    return rest * rest * ((1 + 2 * x) * from + x * slope_from) +
           x * x * ((1 + 2 * rest) * to - rest * slope_to);
  }
  static constexpr int kEnd = 9;

 private:
  static constexpr int kSteps = 128;
  struct Knot {
    double tail = 0, slope = 0;
  };
  std::array<Knot, kEnd * kSteps + 1> knots_;
};

const TailTable& tail_table() {
  static const TailTable kTail;
  return kTail;
}

// Of a score with this tail beyond it.
std::uint64_t rank_of(double z, double tail) {
  // Not past the middle.
  const auto rank = static_cast<std::int64_t>(std::min(tail * 0x1p64, 0x1.fffffffffffffp62));
  return static_cast<std::uint64_t>(rank ^ (z < 0 ? 0 : -1));
}

}  // namespace

double normal_from(std::uint64_t bits) {
  return deviations_of(normal_law()(bits));
}

std::uint64_t normal_rank(double z) {
  const double distance = std::min(std::abs(z), 38.0);
  return rank_of(z, distance < TailTable::kEnd ? tail_table()(distance) : normal_tail(distance));
}

void normals_from(std::span<const std::uint64_t> bits, std::span<double> normals) {
  ForPart<std::int64_t> samples;
  normal_law().fill(bits, std::span(samples).first(bits.size()));
  lanes::run([&] {
    for (std::size_t i = 0; i < normals.size(); ++i) normals[i] = deviations_of(samples[i]);
  });
}

void normal_ranks(std::span<const double> z, std::span<std::uint64_t> ranks) {
  lanes::run([z, ranks, &table = tail_table()] {
    double far = 0;
    for (const double score : z) far = std::abs(score) < TailTable::kEnd ? far : 1;
    if (far != 0) [[unlikely]] {
      std::transform(z.begin(), z.end(), ranks.begin(), normal_rank);
      return;
    }
    ForPart<double> tails;
    for (std::size_t i = 0; i < z.size(); ++i) tails[i] = table(std::abs(z[i]));
    for (std::size_t i = 0; i < z.size(); ++i) ranks[i] = rank_of(z[i], tails[i]);
  });
}

}  // namespace flatline::world
