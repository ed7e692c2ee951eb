#pragma once
// Declarations that the AVX2 kernels of random draws share (kernels_v3.cpp and searches_v3.cpp).

#if defined(__x86_64__)

#include <immintrin.h>

#include <cstddef>
#include <cstdint>

#include "base/lanes.hpp"
#include "flatline/random/stream.hpp"

#define FLATLINE_V3_PART FLATLINE_V3 __attribute__((always_inline)) inline

namespace flatline::random::v3 {

FLATLINE_V3_PART __m256i all(std::uint64_t word) {
  return _mm256_set1_epi64x(static_cast<long long>(word));
}

// The members of Kernels with the same names. searches_v3.cpp defines them.
FLATLINE_V3 std::uint64_t bits_below(const Stream& stream, std::uint64_t first,
                                     std::uint64_t threshold, std::uint64_t* words, std::size_t n);
FLATLINE_V3 std::uint64_t groups_until(const Stream& stream, std::uint64_t first, std::uint64_t n,
                                       std::uint64_t least);
FLATLINE_V3 std::uint64_t uniform_sum(const Stream& stream, std::uint64_t first, std::uint64_t n,
                                      std::uint64_t count);

}  // namespace flatline::random::v3

#endif
