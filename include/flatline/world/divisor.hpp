#pragma once
// Division by a fixed divisor with two multiplications, which is several times faster than
// dividing.

#include <cstdint>

#include "flatline/base/draws.hpp"

namespace flatline::world {

class Divisor {
 public:
  /// REQUIRES: by > 0.
  explicit Divisor(std::int64_t by)
      : by_(by), inverse_(~std::uint64_t{0} / static_cast<std::uint64_t>(by)) {}

  /// floor(n / by). REQUIRES: n >= 0.
  [[nodiscard]] std::int64_t into(std::int64_t n) const {
    // The inverse is rounded down, so this may be 1 too small.
    const auto low =
        static_cast<std::int64_t>(uniform_below(static_cast<std::uint64_t>(n), inverse_));
    return low + (n - low * by_ >= by_ ? 1 : 0);
  }

 private:
  std::int64_t by_;
  std::uint64_t inverse_;
};

}  // namespace flatline::world
