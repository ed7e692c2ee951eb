// Searches and sums over the draws of calm time, for x86-64-v3. AVX2 cannot multiply 64-bit words.
// So these kernels compute only the bits that decide the answer, and fall back to whole draws in
// doubtful cases. Where it pays, a step computes eight draws in vector registers and a ninth in
// scalar registers, whose multiplier would otherwise be idle.

#include "random/kernels.hpp"

#if defined(__x86_64__)

#include <algorithm>
#include <bit>
#include <optional>

#include "flatline/base/draws.hpp"
#include "random/kernels_v3.hpp"

namespace flatline::random::v3 {
namespace {

constexpr std::uint64_t kEight = 8, kNine = 9;

FLATLINE_V3_PART __m256i all_32(std::uint64_t word) {
  return _mm256_set1_epi32(static_cast<int>(static_cast<std::uint32_t>(word)));
}
FLATLINE_V3_PART __m256i all_16(std::uint64_t word) {
  return _mm256_set1_epi16(static_cast<short>(static_cast<std::uint16_t>(word)));
}

constexpr int kLowerHalvesOfBoth = 0x88, kUpperHalvesOfBoth = 0xdd;
template <int kWhich>
FLATLINE_V3_PART __m256i halves(__m256i a, __m256i b) {
  return _mm256_castps_si256(
      _mm256_shuffle_ps(_mm256_castsi256_ps(a), _mm256_castsi256_ps(b), kWhich));
}

/// Eight words of 64 bits, split into their lower and upper halves.
struct Halves {
  __m256i lower, upper;
};

/// The two cross terms of a 64-bit product, which add to its upper half.
FLATLINE_V3_PART __m256i crossed(Halves z, std::uint64_t factor) {
  return _mm256_add_epi32(_mm256_mullo_epi32(z.lower, all_32(factor >> 32)),
                          _mm256_mullo_epi32(z.upper, all_32(factor)));
}

/// Computes consecutive draws, eight at a time, up to their second multiplication. Three stages are
/// pipelined, so that no instruction waits for the one before it.
class WideDraws {
 public:
  FLATLINE_V3_PART WideDraws(const Stream& stream, std::uint64_t first) : key_(all(stream.k1())) {
    const auto steps = [](std::uint64_t n) { return std::bit_cast<long long>(n * kWeyl); };
    counter_a_ = _mm256_add_epi64(all(stream.k0() + first * kWeyl),
                                  _mm256_set_epi64x(steps(6), steps(5), steps(2), steps(1)));
    counter_b_ = _mm256_add_epi64(counter_a_, all(2 * kWeyl));
    count();
    multiply();
    count();
  }

  FLATLINE_V3_PART Halves next() {
    const auto [lower, upper] = product_;
    const __m256i shifted =
        _mm256_xor_si256(_mm256_srli_epi32(lower, 27), _mm256_slli_epi32(upper, 5));
    const Halves mixed{_mm256_xor_si256(lower, shifted),
                       _mm256_xor_si256(upper, _mm256_srli_epi32(upper, 27))};
    multiply();
    count();
    return mixed;
  }

  /// The upper halves of the draws, too small by less than kRoughness, modulo 2^32. The last step
  /// of the generator is left out: it changes only their lowest bit.
  FLATLINE_V3_PART __m256i next_roughly() {
    const Halves z = next();
    const __m256i carried = _mm256_mulhi_epu16(z.lower, all_32(kSecondFactor & 0xffff0000u));
    return _mm256_add_epi32(crossed(z, kSecondFactor), carried);
  }
  static constexpr std::uint64_t kRoughness = 3 << 16;

 private:
  FLATLINE_V3_PART void count() {
    keyed_a_ = keyed(counter_a_);
    keyed_b_ = keyed(counter_b_);
    counter_a_ = _mm256_add_epi64(counter_a_, all(kEight * kWeyl));
    counter_b_ = _mm256_add_epi64(counter_b_, all(kEight * kWeyl));
  }
  [[nodiscard]] FLATLINE_V3_PART __m256i keyed(__m256i counter) const {
    return _mm256_xor_si256(_mm256_xor_si256(counter, key_), _mm256_srli_epi64(counter, 30));
  }
  FLATLINE_V3_PART void multiply() {
    const Halves z{halves<kLowerHalvesOfBoth>(keyed_a_, keyed_b_),
                   halves<kUpperHalvesOfBoth>(keyed_a_, keyed_b_)};
    const __m256i factor = all_32(kFirstFactor);
    const __m256i carried = halves<kUpperHalvesOfBoth>(_mm256_mul_epu32(keyed_a_, factor),
                                                       _mm256_mul_epu32(keyed_b_, factor));
    product_ = {_mm256_mullo_epi32(z.lower, factor),
                _mm256_add_epi32(crossed(z, kFirstFactor), carried)};
  }

  // `a` has draws 0, 1, 4 and 5, and `b` the others: halves() puts them in order.
  __m256i key_, counter_a_{}, counter_b_{}, keyed_a_{}, keyed_b_{};
  Halves product_{};
};

/// Computes consecutive draws in scalar registers.
class PlainDraws {
 public:
  FLATLINE_V3_PART PlainDraws(const Stream& stream, std::uint64_t first)
      : counter_(stream.k0() + first * kWeyl), key_(stream.k1()) {
    // This hides the constants, so that the compiler shifts with shrx, which needs no copy.
    __asm__("" : "+r"(first_shift_), "+r"(second_shift_));
  }
  /// The next draw without its last mixing step. Only the bits in kSettledBits are final.
  FLATLINE_V3_PART std::uint64_t next_settled() {
    counter_ += kWeyl;
    __asm__("" : "+r"(counter_));  // Keeps the compiler from vectorising these draws.
    const std::uint64_t z = (counter_ >> first_shift_ ^ counter_ ^ key_) * kFirstFactor;
    return (z >> second_shift_ ^ z) * kSecondFactor;
  }
  FLATLINE_V3_PART std::uint64_t next() {
    const std::uint64_t z = next_settled();
    return z ^ z >> 31;
  }

 private:
  std::uint64_t counter_, key_, first_shift_ = 30, second_shift_ = 27;
};

/// Finds the draws below a threshold from their approximate top 16 bits. Those bits are up to 3 too
/// small, and may wrap around. Let T be the top of the threshold. A draw may be below the threshold
/// if its top lies in [-3, T], and surely is if its top lies in [0, T - 4]. Both ranges have nearly
/// the same middle, so one distance from that middle, modulo 2^16, answers both questions.
class Sieve {
 public:
  /// Above this threshold the reach overflows a signed 16-bit number.
  static constexpr std::uint64_t kLargestThreshold = std::uint64_t{0xfff0} << 48;

  FLATLINE_V3_PART explicit Sieve(std::uint64_t threshold)
      : middle_(all_16((threshold >> 49) - 1)), reach_(all_16((threshold >> 49) + 3)) {}

  /// Returns a byte for each of 32 draws: its distance from the middle, less the reach. Only a draw
  /// with a negative byte may be below the threshold.
  FLATLINE_V3_PART __m256i next(WideDraws& draws) const {
    const __m256i first = next_sixteen(draws);
    return _mm256_packs_epi16(first, next_sixteen(draws));
  }
  /// A bit for each negative byte, in the order of the draws.
  FLATLINE_V3_PART static std::uint64_t bits_of(__m256i bytes) {
    const __m256i by_step = _mm256_broadcastsi128_si256(
        _mm_setr_epi8(0, 2, 4, 6, 1, 3, 5, 7, 8, 10, 12, 14, 9, 11, 13, 15));
    const __m256i ordered = _mm256_permutevar8x32_epi32(_mm256_shuffle_epi8(bytes, by_step),
                                                        _mm256_setr_epi32(0, 4, 1, 5, 2, 6, 3, 7));
    return static_cast<std::uint32_t>(_mm256_movemask_epi8(ordered));
  }
  /// Whether a byte lies between -5 and -1: that draw may be on either side of the threshold.
  FLATLINE_V3_PART static bool has_doubt(__m256i bytes, __m256i more) {
    const __m256i beyond = _mm256_subs_epu8(_mm256_max_epu8(bytes, more), _mm256_set1_epi8(-6));
    return _mm256_testz_si256(beyond, beyond) == 0;
  }

 private:
  FLATLINE_V3_PART __m256i next_sixteen(WideDraws& draws) const {
    constexpr int kOddOnes = 0xaa;
    const __m256i first = _mm256_srli_epi32(draws.next_roughly(), 16);
    const __m256i tops = _mm256_blend_epi16(first, draws.next_roughly(), kOddOnes);
    return _mm256_sub_epi16(_mm256_abs_epi16(_mm256_sub_epi16(tops, middle_)), reach_);
  }

  __m256i middle_, reach_;
};

/// Sums uniform_below() in doubles. A draw becomes a number from 1 to 2, less half a unit of the
/// result, and adding its product to 2^52 rounds that to a whole number. The number has only 52 of
/// the draw's bits. So one sum uses a factor that is slightly too small, and another a factor that
/// is slightly too large. If both sums agree, they are exact.
class RoundedSums {
 public:
  /// Up to this many steps, the sums stay below 2^53 and seldom disagree.
  static constexpr std::uint64_t kMostSteps = 512;

  /// REQUIRES: 0 < count < 2^32.
  FLATLINE_V3_PART explicit RoundedSums(std::uint64_t count)
      : count_(count),
        one_(all(std::bit_cast<std::uint64_t>(1.0) - (std::uint64_t{1} << 51) / count)),
        small_(_mm256_set1_pd(static_cast<double>(count) * (1 - 0x1p-50))),
        large_(_mm256_set1_pd(static_cast<double>(count) * (1 + 0x1p-50))) {}

  FLATLINE_V3_PART void add(Halves z) {
    const __m256i factor = all_32(kSecondFactor), cross = crossed(z, kSecondFactor);
    add_four(_mm256_add_epi64(_mm256_mul_epu32(z.lower, factor), _mm256_slli_epi64(cross, 32)));
    add_four(_mm256_add_epi64(_mm256_mul_epu32(_mm256_srli_epi64(z.lower, 32), factor),
                              _mm256_and_si256(cross, all(~std::uint64_t{0} << 32))));
  }
  /// The sum of the n draws that were added; empty if the two disagree.
  [[nodiscard]] FLATLINE_V3_PART std::optional<std::uint64_t> sum(std::uint64_t n) const {
    const std::uint64_t least = whole_of(low_);
    if (least != whole_of(high_)) return std::nullopt;
    return least - n * count_;
  }

 private:
  FLATLINE_V3_PART void add_four(__m256i product) {
    const __m256i first_bits =
        _mm256_xor_si256(_mm256_srli_epi64(product, 12), _mm256_srli_epi64(product, 12 + 31));
    const __m256d number = _mm256_castsi256_pd(_mm256_add_epi64(first_bits, one_));
    low_ = _mm256_fmadd_pd(number, small_, low_);
    high_ = _mm256_fmadd_pd(number, large_, high_);
  }
  FLATLINE_V3_PART static std::uint64_t whole_of(__m256d sums) {
    alignas(32) double each[4];
    _mm256_store_pd(each, _mm256_sub_pd(sums, _mm256_set1_pd(0x1p52)));
    return static_cast<std::uint64_t>(each[0] + each[1] + each[2] + each[3]);
  }

  std::uint64_t count_;
  __m256i one_;
  __m256d small_, large_;
  __m256d low_ = _mm256_set1_pd(0x1p52), high_ = low_;
};

// Clears the bits of the draws from `first` on that are not below the threshold.
FLATLINE_V3_PART std::uint64_t checked(std::uint64_t word, const Stream& stream,
                                       std::uint64_t first, std::uint64_t threshold) {
  for (std::uint64_t left = word; left != 0; left &= left - 1) {
    const auto i = static_cast<std::uint64_t>(std::countr_zero(left));
    if (stream.bits(first + i) >= threshold) word &= ~(std::uint64_t{1} << i);
  }
  return word;
}

// The vector registers search the first eight ninths of the groups. Meanwhile the scalar registers
// search the last ninth, up to their first hit.
FLATLINE_V3_PART std::uint64_t few_groups_until(const Stream& stream, std::uint64_t first,
                                                std::uint64_t n, std::uint64_t least) {
  const __m256i below = all_32((least >> 32) - WideDraws::kRoughness - 1);
  const std::uint64_t settled_least = least & kSettledBits;
  const std::uint64_t end = n - n / kNine;
  std::uint64_t plain_end = n;
  WideDraws wide(stream, first);
  PlainDraws plain(stream, first + end * kGroup);
  std::uint64_t plain_steps = n / kNine * kEight;
  for (std::uint64_t group = 0; group < end; ++group) {
    __m256i largest = below;
#pragma GCC unroll 4
    for (std::uint64_t i = 0; i < kGroup; i += kEight)
      largest = _mm256_max_epu32(largest, wide.next_roughly());
    if (group < plain_steps) {
#pragma GCC unroll 4
      for (std::uint64_t i = 0; i < kGroup; i += kEight) {
        if (plain.next_settled() >= settled_least) [[unlikely]] {
          plain_end = end + group / kEight;
          plain_steps = 0;
          break;
        }
      }
    }
    if (_mm256_movemask_epi8(_mm256_cmpeq_epi32(largest, below)) != -1) [[unlikely]]
      return group;
  }
  return plain_end;
}

}  // namespace

FLATLINE_V3 std::uint64_t bits_below(const Stream& stream, std::uint64_t first,
                                     std::uint64_t threshold, std::uint64_t* words, std::size_t n) {
  if (threshold > Sieve::kLargestThreshold)
    return kPortableKernels.bits_below(stream, first, threshold, words, n);
  WideDraws wide(stream, first);
  const Sieve sieve(threshold);
  // The draws have a loop of their own, so that they do not run out of registers.
  constexpr std::size_t kAtOnce = 16;  // words
  __m256i beyond[2 * kAtOnce];
  std::uint64_t set = 0;
  for (std::size_t done = 0; done < n; done += kAtOnce) {
    const std::size_t now = std::min(kAtOnce, n - done);
    for (std::size_t i = 0; i < 2 * now; ++i) beyond[i] = sieve.next(wide);
    for (std::size_t w = 0; w < now; ++w) {
      const __m256i lower = beyond[2 * w], upper = beyond[2 * w + 1];
      std::uint64_t word = Sieve::bits_of(lower) | Sieve::bits_of(upper) << 32;
      if (Sieve::has_doubt(lower, upper)) [[unlikely]]
        word = checked(word, stream, first + 64 * (done + w), threshold);
      words[done + w] = word;
      set += static_cast<std::uint64_t>(_mm_popcnt_u64(word));
    }
  }
  return set;
}

FLATLINE_V3 std::uint64_t groups_until(const Stream& stream, std::uint64_t first, std::uint64_t n,
                                       std::uint64_t least) {
  if (least >> 32 <= WideDraws::kRoughness) return 0;
  // Small steps, because the scalar search ahead is wasted if the vector search finds a hit.
  constexpr std::uint64_t kAtOnce = 8 * kNine;
  for (std::uint64_t done = 0; done < n; done += kAtOnce) {
    const std::uint64_t groups = std::min(kAtOnce, n - done);
    const std::uint64_t passed = few_groups_until(stream, first + done * kGroup, groups, least);
    if (passed < groups) return done + passed;
  }
  return n;
}

FLATLINE_V3 std::uint64_t uniform_sum(const Stream& stream, std::uint64_t first, std::uint64_t n,
                                      std::uint64_t count) {
  std::uint64_t sum = 0;
  while (n >= 2 * kNine && count > 0 && count >> 32 == 0) {
    const std::uint64_t steps = std::min(n / kNine, RoundedSums::kMostSteps);
    WideDraws wide(stream, first);
    PlainDraws plain(stream, first + kEight * steps);
    RoundedSums sums(count);
    for (std::uint64_t step = 0; step < steps; ++step) {
      sums.add(wide.next());
      sum += uniform_below(plain.next(), count);
    }
    const std::optional<std::uint64_t> rounded = sums.sum(kEight * steps);
    sum += rounded ? *rounded : kPortableKernels.uniform_sum(stream, first, kEight * steps, count);
    first += kNine * steps;
    n -= kNine * steps;
  }
  return sum + kPortableKernels.uniform_sum(stream, first, n, count);
}

}  // namespace flatline::random::v3

#endif
