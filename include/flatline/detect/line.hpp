#pragma once
// Deadlines that lie on a line. After any observation most detectors' deadlines are
//     base + shift + factor * slope,
// where base and slope come from the estimator and shift and factor from the setting: a timeout or
// a margin only shifts, a threshold of phi multiplies the deviation or the mean. So one line says
// when any number of settings will suspect.

#include <cstddef>
#include <cstdint>

#include "flatline/base/time.hpp"

namespace flatline::detect {

/// The part of a line that moves with a setting's factor.
struct Slope {
  __int128 per_factor = 0;     ///< 2^-16 ns for each factor of 1; >= 0.
  std::uint32_t fraction = 0;  ///< Of the base, 2^-16 ns, below 2^16.
};

/// Where the deadlines of some settings lie after an observation.
struct Line {
  LocalInstant base{};  ///< never() or before_all(): so are all deadlines, whatever the setting.
  Slope slope;
};

/// Where a setting lies on its line.
struct Place {
  std::size_t line = 0;
  Duration shift{};
  std::int64_t factor = 0;  ///< 2^-32.
};

/// A line after each of many observations.
struct LineRun {
  LocalInstant* base = nullptr;
  Slope* slope = nullptr;  ///< Null if no line of the family has a slope.
};

namespace detail {

inline constexpr int kProductBits = 48;  // 2^-16 ns times a factor in 2^-32

[[gnu::noinline]] constexpr LocalInstant far_deadline_on(LocalInstant base, __int128 per_factor,
                                                         std::uint64_t fraction, Duration shift,
                                                         std::int64_t factor) {
  if (base == LocalInstant::never() || base == LocalInstant::before_all()) return base;
  const __int128 product = (__int128{fraction} << 32) + per_factor * factor;
  const __int128 up = (product + ((__int128{1} << kProductBits) - 1)) >> kProductBits;
  const __int128 sum = __int128{base.ns} + shift.ns + up;
  if (sum >= LocalInstant::never().ns) return LocalInstant::never();
  if (sum <= LocalInstant::before_all().ns) return LocalInstant::before_all();
  return {static_cast<std::int64_t>(sum)};
}

}  // namespace detail

/// Whether a point lies so near that no sum on the way to it passes 2^62.
constexpr bool is_near(LocalInstant base, const Slope& slope) {
  constexpr std::uint64_t kNear = std::uint64_t{1} << 60;
  return (static_cast<std::uint64_t>(slope.per_factor >> 64) |
          static_cast<std::uint64_t>(slope.per_factor) >> 60 |
          (static_cast<std::uint64_t>(base.ns) + kNear) >> 61) == 0;
}
constexpr bool is_near(Duration shift, std::int64_t factor) {
  constexpr std::uint64_t kNear = std::uint64_t{1} << 46;
  return (static_cast<std::uint64_t>(shift.ns) >> 60 |
          (static_cast<std::uint64_t>(factor) + kNear) >> 47) == 0;
}

/// A slope in two words. REQUIRES: is_near(), of the slope and of each factor.
class NearSlope {
 public:
  NearSlope() = default;
  explicit constexpr NearSlope(const Slope& slope)
      : per_factor_(static_cast<std::int64_t>(slope.per_factor)),
        added_((std::uint64_t{slope.fraction} << 32) + (std::uint64_t{1} << kBits) - 1) {}

  /// How far beyond the base this factor lies, rounded up to whole nanoseconds.
  [[nodiscard, gnu::always_inline]] constexpr Duration rise(std::int64_t factor) const {
    // The sum has two words, because g++ passes one of 128 bits through memory.
    const __int128 product = __int128{per_factor_} * factor;
    const std::uint64_t low = static_cast<std::uint64_t>(product) + added_;
    const std::uint64_t high = static_cast<std::uint64_t>(product >> 64) + (low < added_ ? 1 : 0);
    return {static_cast<std::int64_t>(high << (64 - kBits) | low >> kBits)};
  }

 private:
  static constexpr int kBits = detail::kProductBits;
  std::int64_t per_factor_ = 0;
  std::uint64_t added_ = 0;
};

/// The first whole nanosecond at or after the point of `place` on the line, cut to what an instant
/// can hold: beyond it lies never().
[[gnu::always_inline]] constexpr LocalInstant deadline_on(LocalInstant base, const Slope& slope,
                                                          Duration shift, std::int64_t factor) {
  if (is_near(base, slope) && is_near(shift, factor)) [[likely]]
    return {base.ns + shift.ns + NearSlope(slope).rise(factor).ns};
  return detail::far_deadline_on(base, slope.per_factor, slope.fraction, shift, factor);
}

/// The same without a slope.
constexpr LocalInstant deadline_on(LocalInstant base, Duration shift) {
  if (base == LocalInstant::never() || base == LocalInstant::before_all()) return base;
  std::int64_t sum = 0;
  if (__builtin_add_overflow(base.ns, shift.ns, &sum)) return LocalInstant::never();
  return {sum};
}

constexpr LocalInstant deadline_on(const Line& line, const Place& place) {
  return deadline_on(line.base, line.slope, place.shift, place.factor);
}

}  // namespace flatline::detect
