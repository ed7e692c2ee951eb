#pragma once
// Whole numbers as decimal digits, for tables of millions of them.

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>

namespace flatline {

/// write_whole() may overwrite this many characters, even for a short number.
inline constexpr std::size_t kRoomForWhole = 40;

/// Writes the digits and returns their end. It converts eight digits at a time, in one 64-bit word.
/// REQUIRES: the number is not negative.
inline char* write_whole(char* out, __int128 number) {
  constexpr std::uint64_t kEight = 100'000'000;
  // Each step halves the lanes: the quotient stays in the lower half, the rest goes to the upper.
  const auto digits_of = [](std::uint64_t part) {
    const std::uint64_t fours = part / 10'000 | part % 10'000 << 32;
    const std::uint64_t hundreds = (fours * 10'486 >> 20) & 0x7f'0000007f;
    const std::uint64_t twos = hundreds | (fours - 100 * hundreds) << 16;
    const std::uint64_t tens = (twos * 103 >> 10) & 0x000f'000f'000f'000f;
    return tens | (twos - 10 * tens) << 8;
  };
  const auto put = [&](std::uint64_t digits, int skipped) {
    std::uint64_t characters = (digits | 0x3030'3030'3030'3030) >> 8 * skipped;
    if constexpr (std::endian::native == std::endian::big) characters = std::byteswap(characters);
    std::memcpy(out, &characters, sizeof characters);
    out += 8 - skipped;
  };
  const auto put_first = [&](std::uint64_t part) {
    const std::uint64_t digits = digits_of(part);
    put(digits, std::countr_zero(digits | std::uint64_t{1} << 56) / 8);
  };
  const auto narrow = static_cast<std::uint64_t>(number);
  if (number >= __int128{kEight} * kEight) {
    out = write_whole(out, number / kEight);
    put(digits_of(static_cast<std::uint64_t>(number % kEight)), 0);
  } else if (narrow >= kEight) {
    put_first(narrow / kEight);
    put(digits_of(narrow % kEight), 0);
  } else {
    put_first(narrow);
  }
  return out;
}

}  // namespace flatline
