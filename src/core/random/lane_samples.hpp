#pragma once
// Samples of a stream, laid out for vector instructions. Each lane holds consecutive samples, and
// each row holds one sample of each lane. So a running sum can advance in all lanes at once.

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "flatline/random/distribution.hpp"
#include "flatline/random/stream.hpp"

namespace flatline::random {

inline constexpr std::size_t kSampleLanes = 8;
inline constexpr std::size_t kMostRows = 64;

using LaneSums = std::array<std::uint64_t, kSampleLanes>;

/// Whether neighbouring knots of the quantile table differ by less than 2^31. It reads all knots.
bool has_small_steps(const Sampler& law);

/// Writes the sample of draw `first` + lane * rows + row into out[row * kSampleLanes + lane].
/// Returns the sum of each lane, modulo 2^64. REQUIRES: `out` has whole rows, at most kMostRows.
/// `small_steps` spares a multiplication, and REQUIRES has_small_steps().
LaneSums fill_lanes(const Sampler& law, const Stream& stream, std::uint64_t first,
                    std::span<std::int64_t> out, bool small_steps = false);

}  // namespace flatline::random
