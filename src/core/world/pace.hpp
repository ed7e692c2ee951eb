#pragma once
// Converts the time of one clock to that of another, exact to the nanosecond and without a 128-bit
// division.

#include <cstdint>

namespace flatline::world {

/// The function x -> floor((offset + (unit + excess) x) / unit). It guesses the quotient with one
/// multiplication, and the remainder proves or corrects the guess. So no result depends on how
/// floating-point numbers are rounded.
class Pace {
 public:
  /// Leaves x as it is.
  Pace() = default;
  /// REQUIRES: 0 < unit < 2^51, |excess| <= unit, |offset| < 3 unit.
  Pace(std::int64_t offset, std::int64_t excess, std::int64_t unit)
      : offset_(offset), excess_(excess), unit_(unit) {
    const double scale = static_cast<double>(std::int64_t{1} << kBits) / static_cast<double>(unit);
    rough_offset_ = static_cast<std::int64_t>(static_cast<double>(offset) * scale);
    rough_excess_ = static_cast<std::int64_t>(static_cast<double>(excess) * scale);
  }

  struct Quotient {
    std::uint64_t whole = 0;  ///< Modulo 2^64.
    std::int64_t rest = 0;    ///< From 0 to below the unit.
  };
  [[nodiscard]] Quotient operator()(std::int64_t x) const {
    const auto guess = bits((__int128{rough_excess_} * x + rough_offset_) >> kBits);
    // The guess is less than 2^12 off, so the low 64 bits hold the whole remainder.
    const std::uint64_t rest = bits(offset_) + bits(excess_) * bits(x) - guess * bits(unit_);
    Quotient out{bits(x) + guess, static_cast<std::int64_t>(rest)};
    if (rest >= bits(unit_)) [[unlikely]] {
      const std::int64_t off = out.rest / unit_ - (out.rest % unit_ < 0 ? 1 : 0);
      out = {out.whole + bits(off), static_cast<std::int64_t>(rest - bits(off) * bits(unit_))};
    }
    return out;
  }

 private:
  static constexpr int kBits = 61;
  static constexpr std::uint64_t bits(__int128 n) { return static_cast<std::uint64_t>(n); }

  std::int64_t offset_ = 0, excess_ = 0, unit_ = 1;
  std::int64_t rough_offset_ = 0, rough_excess_ = 0;  // divided by the unit, in 2^-kBits
};

}  // namespace flatline::world
