// Kernels for x86-64-v3: four draws at a time (AVX2).

#include "random/kernels.hpp"

#if defined(__x86_64__)

#include <immintrin.h>

#include <algorithm>
#include <bit>

#include "flatline/base/draws.hpp"
#include "flatline/random/distribution.hpp"
#include "random/kernels_v3.hpp"

namespace flatline::random {
namespace v3 {
namespace {

using Table = Sampler::Table;

constexpr std::size_t kLanes = 4;

template <typename Word>
FLATLINE_V3_PART __m256i load(const Word* from) {
  return _mm256_loadu_si256(reinterpret_cast<const __m256i*>(from));
}

template <typename Word>
FLATLINE_V3_PART void store(Word* to, __m256i words) {
  _mm256_storeu_si256(reinterpret_cast<__m256i*>(to), words);
}

/// A factor of 64 bits, and the same with its halves swapped.
struct Factor {
  __m256i whole, swapped;
  FLATLINE_V3_PART explicit Factor(std::uint64_t word)
      : whole(all(word)), swapped(all(std::rotl(word, 32))) {}
};

/// The low 64 bits of z times the factor.
FLATLINE_V3_PART __m256i times(__m256i z, const Factor& factor) {
  constexpr int kLowerHalves = 0x55;
  const __m256i low = _mm256_mul_epu32(z, factor.whole);
  const __m256i crossed = _mm256_mullo_epi32(z, factor.swapped);
  const __m256i upper =
      _mm256_add_epi32(_mm256_add_epi32(low, crossed), _mm256_slli_epi64(crossed, 32));
  return _mm256_blend_epi32(upper, low, kLowerHalves);
}

/// Four draws of a stream, in order, as Stream::bits() gives them.
struct Lanes {
  __m256i counter, step, key;
  Factor first_factor, second_factor;

  FLATLINE_V3_PART Lanes(const Stream& stream, std::uint64_t first)
      : step(all(kLanes * kWeyl)),
        key(all(stream.k1())),
        first_factor(kFirstFactor),
        second_factor(kSecondFactor) {
    const __m256i offsets =
        _mm256_set_epi64x(static_cast<long long>(4 * kWeyl), static_cast<long long>(3 * kWeyl),
                          static_cast<long long>(2 * kWeyl), static_cast<long long>(kWeyl));
    counter = _mm256_add_epi64(all(stream.k0() + first * kWeyl), offsets);
  }

  FLATLINE_V3_PART __m256i next() {
    __m256i z = _mm256_xor_si256(_mm256_xor_si256(counter, key), _mm256_srli_epi64(counter, 30));
    counter = _mm256_add_epi64(counter, step);
    z = times(z, first_factor);
    z = times(_mm256_xor_si256(z, _mm256_srli_epi64(z, 27)), second_factor);
    return _mm256_xor_si256(z, _mm256_srli_epi64(z, 31));
  }
};

/// uniform_below() of four draws. The count has 32 bits, so neither product nor the sum passes 64.
FLATLINE_V3_PART __m256i scaled(__m256i word, __m256i count) {
  const __m256i low = _mm256_srli_epi64(_mm256_mul_epu32(word, count), 32);
  const __m256i high = _mm256_mul_epu32(_mm256_srli_epi64(word, 32), count);
  return _mm256_srli_epi64(_mm256_add_epi64(high, low), 32);
}

/// Writes the knots and fractions of four draws. Lanes of the result are negative where a draw
/// lies too far out for that, and its knot must not be read.
FLATLINE_V3_PART __m256i find_knots(__m256i bits, std::uint64_t* at, std::uint64_t* fractions) {
  const __m256i upper = _mm256_cmpgt_epi64(_mm256_setzero_si256(), bits);
  const __m256i w = _mm256_xor_si256(bits, upper);
  const __m256i two_to_52 = all(0x4330000000000000u);
  const __m256i number = _mm256_castpd_si256(
      _mm256_sub_pd(_mm256_castsi256_pd(_mm256_or_si256(_mm256_srli_epi64(w, 11), two_to_52)),
                    _mm256_castsi256_pd(two_to_52)));
  store(at, _mm256_add_epi64(
                _mm256_sub_epi64(_mm256_srli_epi64(number, 52 - Table::kSubBits), all(kFirstKnot)),
                _mm256_and_si256(upper, all(Table::kKnots))));
  store(fractions, _mm256_srli_epi64(number, 20 - Table::kSubBits));  // and bits above 32
  return _mm256_sub_epi64(w, all(std::uint64_t{1} << kExactBits));
}

/// The samples of four draws. The knots j and j + 1 come in one load: a gather takes longer, and
/// twice.
FLATLINE_V3_PART __m256i between_knots(const std::int64_t* knots, const std::uint64_t* at,
                                       __m256i fraction) {
#define FLATLINE_PAIR(i) _mm_loadu_si128(reinterpret_cast<const __m128i*>(knots + at[i]))
  const __m256i even =
      _mm256_inserti128_si256(_mm256_castsi128_si256(FLATLINE_PAIR(0)), FLATLINE_PAIR(2), 1);
  const __m256i odd =
      _mm256_inserti128_si256(_mm256_castsi128_si256(FLATLINE_PAIR(1)), FLATLINE_PAIR(3), 1);
#undef FLATLINE_PAIR
  const __m256i knot = _mm256_unpacklo_epi64(even, odd);
  const __m256i step = _mm256_sub_epi64(_mm256_unpackhi_epi64(even, odd), knot);
  // floor(fraction * step / 2^32) with the upper word of the step read as unsigned: 2^32 too many
  // if the step is negative.
  const __m256i low = _mm256_srli_epi64(_mm256_mul_epu32(step, fraction), 32);
  const __m256i high = _mm256_mul_epu32(_mm256_srli_epi64(step, 32), fraction);
  const __m256i excess = _mm256_and_si256(_mm256_cmpgt_epi64(_mm256_setzero_si256(), step),
                                          _mm256_slli_epi64(fraction, 32));
  return _mm256_sub_epi64(_mm256_add_epi64(knot, _mm256_add_epi64(high, low)), excess);
}

FLATLINE_V3 void draws(const Stream& stream, std::uint64_t first, std::uint64_t* out,
                       std::size_t n) {
  Lanes lanes(stream, first);
  std::size_t i = 0;
  for (; i + kLanes <= n; i += kLanes) store(out + i, lanes.next());
  for (; i < n; ++i) out[i] = stream.bits(first + i);
}

FLATLINE_V3 void mark(const Stream& stream, std::uint64_t first, std::uint64_t threshold,
                      std::int64_t with, std::int64_t* values, std::size_t n) {
  Lanes lanes(stream, first);
  // Only signed words compare: both sides with the top bit inverted.
  const __m256i top = all(std::uint64_t{1} << 63);
  const __m256i limit = _mm256_xor_si256(all(threshold), top);
  const __m256i what = all(static_cast<std::uint64_t>(with));
  std::size_t i = 0;
  for (; i + kLanes <= n; i += kLanes) {
    const __m256i hit = _mm256_cmpgt_epi64(limit, _mm256_xor_si256(lanes.next(), top));
    store(values + i, _mm256_blendv_epi8(load(values + i), what, hit));
  }
  for (; i < n; ++i) {
    if (stream.bits(first + i) < threshold) values[i] = with;
  }
}

FLATLINE_V3 void quantiles(const std::int64_t* knots, const std::uint64_t* bits, std::int64_t* out,
                           std::size_t n) {
  alignas(32) std::uint64_t at[kLookedUp], fractions[kLookedUp];
  while (n >= kLanes) {
    const std::size_t part = std::min(kLookedUp, n - n % kLanes);
    __m256i far = _mm256_setzero_si256();
    for (std::size_t i = 0; i < part; i += kLanes)
      far = _mm256_or_si256(far, find_knots(load(bits + i), at + i, fractions + i));
    if (_mm256_movemask_pd(_mm256_castsi256_pd(far)) != 0) [[unlikely]] {
      for (std::size_t i = 0; i < part; ++i) out[i] = Table::quantile_at(knots, bits[i]);
    } else {
      for (std::size_t i = 0; i < part; i += kLanes)
        store(out + i, between_knots(knots, at + i, load(fractions + i)));
    }
    bits += part;
    out += part;
    n -= part;
  }
  for (std::size_t i = 0; i < n; ++i) out[i] = Table::quantile_at(knots, bits[i]);
}

FLATLINE_V3 void uniform(std::int64_t least, std::uint64_t count, const std::uint64_t* bits,
                         std::int64_t* out, std::size_t n) {
  const __m256i floor = all(static_cast<std::uint64_t>(least));
  const __m256i factor = all(count);
  std::size_t i = 0;
  for (; i + kLanes <= n; i += kLanes)
    store(out + i, _mm256_add_epi64(floor, scaled(load(bits + i), factor)));
  for (; i < n; ++i) {
    out[i] = least + static_cast<std::int64_t>(uniform_below(bits[i], count));
  }
}

}  // namespace
}  // namespace v3

const Kernels kV3Kernels{v3::draws,      v3::mark,         v3::quantiles,  v3::uniform,
                         v3::bits_below, v3::groups_until, v3::uniform_sum};

}  // namespace flatline::random

#endif
