#pragma once
// The loops over blocks of draws, once per instruction set. Each must give the bits of the
// one-by-one functions: Stream::bits, Sampler::Table::quantile_at, uniform_below.
//
// No file of kernels is compiled with wider instructions as a whole: only its own functions are, by
// attribute. An inline function of a shared header, compiled wide and picked by the linker for
// every caller, would crash on an older machine.

#include <cstddef>
#include <cstdint>

#include "base/lanes.hpp"
#include "flatline/random/distribution.hpp"
#include "flatline/random/stream.hpp"
#include "random/instruction_set.hpp"
#include "random/lane_samples.hpp"

namespace flatline::random {

// For kernels that read octave, sub-bin and fraction of a draw off the double w >> 11 (w as in the
// contract of Sampler). Below 2^kExactBits that has lost bits of the fraction.
inline constexpr int kExactBits = 11 + Sampler::Table::kSubBits + 32;
// What exponent and sub-bin of that double are for the very first knot: those of octave 0 are
// 51 + 1023, and its knots are those of the last octave in the table.
inline constexpr std::uint64_t kFirstKnot =
    std::uint64_t{51 + 1023 - (Sampler::Table::kOctaves - 1)} << Sampler::Table::kSubBits;

// Vector kernels find the knots of so many draws, and then read them. In one pass the steps of a
// draw would wait for each other longer than the processor looks ahead.
inline constexpr std::size_t kLookedUp = 128;

inline constexpr std::uint64_t kGroup = 32;
// The last step of the generator leaves these bits of a draw as they are, so a search can omit it.
inline constexpr std::uint64_t kSettledBits = ~std::uint64_t{0} << 33;

struct Kernels {
  /// out[i] = stream.bits(first + i).
  void (*draws)(const Stream& stream, std::uint64_t first, std::uint64_t* out, std::size_t n);
  /// values[i] = mark wherever stream.bits(first + i) < threshold.
  void (*mark)(const Stream& stream, std::uint64_t first, std::uint64_t threshold,
               std::int64_t mark, std::int64_t* values, std::size_t n);
  /// out[i] = quantile_at(knots, bits[i]).
  void (*quantiles)(const std::int64_t* knots, const std::uint64_t* bits, std::int64_t* out,
                    std::size_t n);
  /// out[i] = least + uniform_below(bits[i], count). REQUIRES: count < 2^32.
  void (*uniform)(std::int64_t least, std::uint64_t count, const std::uint64_t* bits,
                  std::int64_t* out, std::size_t n);
  /// Stream::bits_below() for n words.
  std::uint64_t (*bits_below)(const Stream& stream, std::uint64_t first, std::uint64_t threshold,
                              std::uint64_t* words, std::size_t n);
  /// How many of n groups of kGroup draws come before the first in which a draw may be at least
  /// `least`. It may stop too soon, never too late.
  std::uint64_t (*groups_until)(const Stream& stream, std::uint64_t first, std::uint64_t n,
                                std::uint64_t least);
  /// Stream::uniform_sum().
  std::uint64_t (*uniform_sum)(const Stream& stream, std::uint64_t first, std::uint64_t n,
                               std::uint64_t count);
};

extern const Kernels kPortableKernels;
#if defined(__x86_64__)
extern const Kernels kV3Kernels;
extern const Kernels kV4Kernels;

namespace v4 {
/// fill_lanes() for a table of quantiles. Only AVX-512 holds a whole row in one register.
FLATLINE_V4 LaneSums lane_quantiles(const std::int64_t* knots, const Stream& stream,
                                    std::uint64_t first, std::int64_t* out, std::size_t rows,
                                    bool small_steps);
}  // namespace v4
#endif

/// Those of the instruction set in use.
inline const Kernels& kernels() {
#if defined(__x86_64__)
  const InstructionSet set = instruction_set();
  if (set == InstructionSet::x86_64_v4) return kV4Kernels;
  if (set == InstructionSet::x86_64_v3) return kV3Kernels;
#endif
  return kPortableKernels;
}

}  // namespace flatline::random
