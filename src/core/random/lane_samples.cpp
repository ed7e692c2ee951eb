// Draws samples of a distribution in a layout that suits vector instructions.
#include "random/lane_samples.hpp"

#include <cstdlib>

#include "base/lanes.hpp"
#include "random/kernels.hpp"

namespace flatline::random {
namespace {

void draw_lanes(const Stream& stream, std::uint64_t first, std::size_t rows, std::uint64_t* out) {
  lanes::run([=] {
    // Each lane reads the same stream from its own offset.
    std::array<std::uint64_t, kSampleLanes> keys{};
    for (std::size_t lane = 0; lane < kSampleLanes; ++lane)
      keys[lane] = stream.k0() + (first + lane * rows) * kWeyl;
    for (std::size_t row = 0; row < rows; ++row) {
#pragma GCC unroll 1
      for (std::size_t lane = 0; lane < kSampleLanes; ++lane)
        out[row * kSampleLanes + lane] = Stream(keys[lane], stream.k1()).bits(row);
    }
  });
}

LaneSums sums_of(const std::int64_t* samples, std::size_t rows) {
  return lanes::run([=] {
    LaneSums sums{};
    for (std::size_t row = 0; row < rows; ++row) {
      for (std::size_t lane = 0; lane < kSampleLanes; ++lane)
        sums[lane] += static_cast<std::uint64_t>(samples[row * kSampleLanes + lane]);
    }
    return sums;
  });
}

}  // namespace

bool has_small_steps(const Sampler& law) {
  using Table = Sampler::Table;
  if (law.table().kind != Table::Kind::quantiles) return false;
  const auto has_large = [](const std::int64_t* half) {
    return lanes::any_negative(Table::kKnots - 1, [half](std::size_t j) {
      return INT32_MAX - std::abs(half[j + 1] - half[j]);
    });
  };
  const std::int64_t* const knots = law.table().knots.data();
  return !has_large(knots) && !has_large(knots + Table::kKnots);
}

LaneSums fill_lanes(const Sampler& law, const Stream& stream, std::uint64_t first,
                    std::span<std::int64_t> out, [[maybe_unused]] bool small_steps) {
  const std::size_t rows = out.size() / kSampleLanes;
#if defined(__x86_64__)
  if (instruction_set() == InstructionSet::x86_64_v4 &&
      law.table().kind == Sampler::Table::Kind::quantiles)
    return v4::lane_quantiles(law.table().knots.data(), stream, first, out.data(), rows,
                              small_steps);
#endif
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): draw_lanes() fills what is read.
  alignas(64) std::array<std::uint64_t, kSampleLanes * kMostRows> bits;
  draw_lanes(stream, first, rows, bits.data());
  law.fill(std::span(bits).first(out.size()), out);
  return sums_of(out.data(), rows);
}

}  // namespace flatline::random
