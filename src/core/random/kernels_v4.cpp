// Kernels for x86-64-v4: eight draws at a time (AVX-512).

#include "random/kernels.hpp"

#if defined(__x86_64__)

#include <immintrin.h>

#include <algorithm>

#include "base/lanes.hpp"
#include "flatline/random/distribution.hpp"

#define FLATLINE_V4_PART FLATLINE_V4 __attribute__((always_inline)) inline

namespace flatline::random {
namespace v4 {
namespace {

using Table = Sampler::Table;

constexpr std::size_t kLanes = 8;

FLATLINE_V4_PART __m512i all(std::uint64_t word) {
  return _mm512_set1_epi64(static_cast<long long>(word));
}

/// The lanes that hold the last n draws of a block, n below kLanes.
FLATLINE_V4_PART __mmask8 first_lanes(std::size_t n) {
  return static_cast<__mmask8>((1u << n) - 1);
}

/// Eight draws of a stream at a time, as Stream::bits() gives them.
struct Lanes {
  __m512i counter, step, key, first_factor, second_factor;

  /// In order.
  FLATLINE_V4_PART Lanes(const Stream& stream, std::uint64_t first)
      : Lanes(stream, first, 1, kLanes) {}
  /// The lanes lie `apart` draws from each other, and each call moves them on by `stride`.
  FLATLINE_V4_PART Lanes(const Stream& stream, std::uint64_t first, std::uint64_t apart,
                         std::uint64_t stride)
      : step(all(stride * kWeyl)),
        key(all(stream.k1())),
        first_factor(all(kFirstFactor)),
        second_factor(all(kSecondFactor)) {
    const __m512i lane = _mm512_set_epi64(7, 6, 5, 4, 3, 2, 1, 0);
    counter = _mm512_add_epi64(all(stream.k0() + (first + 1) * kWeyl),
                               _mm512_mullo_epi64(lane, all(apart * kWeyl)));
  }

  FLATLINE_V4_PART __m512i next() {
    const __m512i z = next_settled();
    return _mm512_xor_si512(z, _mm512_srli_epi64(z, 31));
  }
  /// Only kSettledBits are those of next().
  FLATLINE_V4_PART __m512i next_settled() {
    constexpr int kXor3 = 0x96;
    __m512i z = _mm512_ternarylogic_epi64(counter, _mm512_srli_epi64(counter, 30), key, kXor3);
    counter = _mm512_add_epi64(counter, step);
    z = _mm512_mullo_epi64(z, first_factor);
    return _mm512_mullo_epi64(_mm512_xor_si512(z, _mm512_srli_epi64(z, 27)), second_factor);
  }
};

/// uniform_below() of eight draws. The count has 32 bits, so neither product nor the sum passes 64.
FLATLINE_V4_PART __m512i scaled(__m512i word, __m512i count) {
  const __m512i low = _mm512_srli_epi64(_mm512_mul_epu32(word, count), 32);
  const __m512i high = _mm512_mul_epu32(_mm512_srli_epi64(word, 32), count);
  return _mm512_srli_epi64(_mm512_add_epi64(high, low), 32);
}

/// Where a draw lies in the table.
struct Place {
  std::uint32_t fraction;
  std::uint32_t number;  ///< Exponent and sub-bin of a double, and kKnots more in the upper half.

  // kFirstKnot is that of w >> 11. The subtraction costs nothing as a part of an address.
  [[nodiscard]] std::size_t knot() const {
    return number - (kFirstKnot + (11u << Table::kSubBits));
  }
};

/// Writes the places of eight draws. As a double, w shows its octave, sub-bin and fraction in a
/// row.
FLATLINE_V4_PART void find_knots(__m512i bits, Place* places) {
  const __mmask8 upper = _mm512_movepi64_mask(bits);
  // Draws beyond the last knot give what its own draw gives: fraction 0.
  const __m512i w = _mm512_max_epi64(_mm512_mask_xor_epi64(bits, upper, bits, all(~0ull)),
                                     all(std::uint64_t{1} << (63 - Table::kOctaves)));
  const __m512i number =
      _mm512_castpd_si512(_mm512_cvt_roundepi64_pd(w, _MM_FROUND_TO_ZERO | _MM_FROUND_NO_EXC));
  const __m512i lower = _mm512_srli_epi64(number, 20 - Table::kSubBits);
  _mm512_store_si512(places, _mm512_mask_add_epi64(lower, upper, lower, all(Table::kKnots << 32)));
}

/// The samples of eight draws. The knots j and j + 1 come in one load each: a gather takes longer,
/// and twice. `kSmall`: see has_small_steps().
template <bool kSmall = false>
FLATLINE_V4_PART __m512i between_knots(const std::int64_t* knots, const Place* places) {
#define FLATLINE_PAIR(i) _mm_loadu_si128(reinterpret_cast<const __m128i*>(knots + places[i].knot()))
  const __m256i even_low =
      _mm256_inserti128_si256(_mm256_castsi128_si256(FLATLINE_PAIR(0)), FLATLINE_PAIR(2), 1);
  const __m256i even_high =
      _mm256_inserti128_si256(_mm256_castsi128_si256(FLATLINE_PAIR(4)), FLATLINE_PAIR(6), 1);
  const __m256i odd_low =
      _mm256_inserti128_si256(_mm256_castsi128_si256(FLATLINE_PAIR(1)), FLATLINE_PAIR(3), 1);
  const __m256i odd_high =
      _mm256_inserti128_si256(_mm256_castsi128_si256(FLATLINE_PAIR(5)), FLATLINE_PAIR(7), 1);
#undef FLATLINE_PAIR
  const __m512i even = _mm512_inserti64x4(_mm512_castsi256_si512(even_low), even_high, 1);
  const __m512i odd = _mm512_inserti64x4(_mm512_castsi256_si512(odd_low), odd_high, 1);
  const __m512i knot = _mm512_unpacklo_epi64(even, odd);
  const __m512i step = _mm512_sub_epi64(_mm512_unpackhi_epi64(even, odd), knot);
  const __m512i fraction = _mm512_and_si512(_mm512_load_si512(places), all(0xffffffffu));
  if constexpr (kSmall)
    return _mm512_add_epi64(knot, _mm512_srai_epi64(_mm512_mullo_epi64(step, fraction), 32));
  const __m512i high = _mm512_mullo_epi64(_mm512_srai_epi64(step, 32), fraction);
  const __m512i low = _mm512_srli_epi64(_mm512_mul_epu32(step, fraction), 32);
  return _mm512_add_epi64(knot, _mm512_add_epi64(high, low));
}

FLATLINE_V4 void draws(const Stream& stream, std::uint64_t first, std::uint64_t* out,
                       std::size_t n) {
  Lanes lanes(stream, first);
  std::size_t i = 0;
  for (; i + kLanes <= n; i += kLanes) _mm512_storeu_si512(out + i, lanes.next());
  if (i < n) _mm512_mask_storeu_epi64(out + i, first_lanes(n - i), lanes.next());
}

FLATLINE_V4 void mark(const Stream& stream, std::uint64_t first, std::uint64_t threshold,
                      std::int64_t with, std::int64_t* values, std::size_t n) {
  Lanes lanes(stream, first);
  const __m512i limit = all(threshold);
  const __m512i what = all(static_cast<std::uint64_t>(with));
  for (std::size_t i = 0; i < n; i += kLanes) {
    const __mmask8 there = n - i < kLanes ? first_lanes(n - i) : __mmask8{0xff};
    const __mmask8 hit = _mm512_mask_cmplt_epu64_mask(there, lanes.next(), limit);
    _mm512_mask_storeu_epi64(values + i, hit, what);
  }
}

FLATLINE_V4 void quantiles(const std::int64_t* knots, const std::uint64_t* bits, std::int64_t* out,
                           std::size_t n) {
  alignas(64) Place places[kLookedUp];
  for (std::size_t begin = 0; begin < n; begin += kLookedUp) {
    const std::size_t part = std::min(kLookedUp, n - begin), whole = part - part % kLanes;
    const __mmask8 rest = first_lanes(part - whole);
    for (std::size_t i = 0; i < whole; i += kLanes)
      find_knots(_mm512_loadu_si512(bits + begin + i), places + i);
    if (rest != 0) find_knots(_mm512_maskz_loadu_epi64(rest, bits + begin + whole), places + whole);
    for (std::size_t i = 0; i < whole; i += kLanes)
      _mm512_storeu_si512(out + begin + i, between_knots(knots, places + i));
    if (rest != 0)
      _mm512_mask_storeu_epi64(out + begin + whole, rest, between_knots(knots, places + whole));
  }
}

FLATLINE_V4 void uniform(std::int64_t least, std::uint64_t count, const std::uint64_t* bits,
                         std::int64_t* out, std::size_t n) {
  const __m512i floor = all(static_cast<std::uint64_t>(least));
  const __m512i factor = all(count);
  for (std::size_t i = 0; i < n; i += kLanes) {
    const __mmask8 there = n - i < kLanes ? first_lanes(n - i) : __mmask8{0xff};
    const __m512i drawn = scaled(_mm512_maskz_loadu_epi64(there, bits + i), factor);
    _mm512_mask_storeu_epi64(out + i, there, _mm512_add_epi64(floor, drawn));
  }
}

FLATLINE_V4 std::uint64_t bits_below(const Stream& stream, std::uint64_t first,
                                     std::uint64_t threshold, std::uint64_t* words, std::size_t n) {
  Lanes lanes(stream, first);
  const __m512i limit = all(threshold);
  std::uint64_t set = 0;
  for (std::size_t w = 0; w < n; ++w) {
    std::uint64_t word = 0;
#pragma GCC unroll 8
    for (std::size_t i = 0; i < 64; i += kLanes)
      word |= std::uint64_t{_mm512_cmplt_epu64_mask(lanes.next(), limit)} << i;
    words[w] = word;
    set += static_cast<std::uint64_t>(__builtin_popcountll(word));
  }
  return set;
}

FLATLINE_V4 std::uint64_t groups_until(const Stream& stream, std::uint64_t first, std::uint64_t n,
                                       std::uint64_t least) {
  Lanes lanes(stream, first);
  const __m512i limit = all(least & kSettledBits);
  for (std::uint64_t group = 0; group < n; ++group) {
    __m512i largest = lanes.next_settled();
#pragma GCC unroll 4
    for (std::size_t i = kLanes; i < kGroup; i += kLanes)
      largest = _mm512_max_epu64(largest, lanes.next_settled());
    if (_mm512_cmpge_epu64_mask(largest, limit) != 0) return group;
  }
  return n;
}

FLATLINE_V4 std::uint64_t uniform_sum(const Stream& stream, std::uint64_t first, std::uint64_t n,
                                      std::uint64_t count) {
  if (count >> 32 != 0) return kPortableKernels.uniform_sum(stream, first, n, count);
  Lanes lanes(stream, first);
  const __m512i factor = all(count);
  __m512i sums = _mm512_setzero_si512();
  std::uint64_t i = 0;
  for (; i + kLanes <= n; i += kLanes) sums = _mm512_add_epi64(sums, scaled(lanes.next(), factor));
  sums = _mm512_mask_add_epi64(sums, first_lanes(n - i), sums, scaled(lanes.next(), factor));
  alignas(64) std::uint64_t each[kLanes];
  _mm512_store_si512(each, sums);
  std::uint64_t sum = 0;
  for (const std::uint64_t part : each) sum += part;
  return sum;
}

}  // namespace

FLATLINE_V4 LaneSums lane_quantiles(const std::int64_t* knots, const Stream& stream,
                                    std::uint64_t first, std::int64_t* out, std::size_t rows,
                                    bool small_steps) {
  alignas(64) Place places[kMostRows * kLanes];
  Lanes lanes(stream, first, rows, 1);
  const std::size_t n = rows * kLanes;
  __m512i sums = _mm512_setzero_si512();
  // It draws two rows ahead, so the products are ready when their turn comes.
  __m512i row = lanes.next();
  __m512i next_row = lanes.next();
  for (std::size_t i = 0; i < n; i += kLanes) {
    find_knots(row, places + i);
    row = next_row;
    next_row = lanes.next();
  }
  for (std::size_t i = 0; i < n; i += kLanes) {
    const __m512i samples =
        small_steps ? between_knots<true>(knots, places + i) : between_knots(knots, places + i);
    _mm512_storeu_si512(out + i, samples);
    sums = _mm512_add_epi64(sums, samples);
  }
  LaneSums each{};
  _mm512_storeu_si512(each.data(), sums);
  return each;
}

}  // namespace v4

const Kernels kV4Kernels{v4::draws,      v4::mark,         v4::quantiles,  v4::uniform,
                         v4::bits_below, v4::groups_until, v4::uniform_sum};

}  // namespace flatline::random

#endif
