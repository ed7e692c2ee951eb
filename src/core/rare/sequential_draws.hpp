#pragma once
// Draws of one stream, one after the other. A stream is addressed by index, but a proposal does not
// know beforehand how many draws it needs.

#include <cstddef>
#include <cstdint>
#include <span>

#include "flatline/base/time.hpp"
#include "flatline/random/stream.hpp"

namespace flatline::rare {

class SequentialDraws {
 public:
  explicit SequentialDraws(const random::Stream& stream) : stream_(stream) {}

  std::uint64_t bits() { return stream_.bits(next_++); }
  /// From 0 to below 1.
  double uniform() { return static_cast<double>(bits() >> 11) * 0x1p-53; }
  bool hits(double chance) { return uniform() < chance; }
  /// REQUIRES: count > 0.
  std::size_t below(std::size_t count) { return uniform_below(bits(), count); }
  /// From 0 to below `length`. REQUIRES: length > 0.
  Duration within(Duration length) {
    return {
        static_cast<std::int64_t>(uniform_below(bits(), static_cast<std::uint64_t>(length.ns)))};
  }
  /// Returns index i with probability chances[i] / sum. REQUIRES: the chances add up to `sum`.
  std::size_t pick(std::span<const double> chances, double sum = 1) {
    double left = uniform() * sum;
    std::size_t last = 0;
    for (std::size_t i = 0; i < chances.size(); ++i) {
      if (chances[i] <= 0) continue;
      last = i;
      left -= chances[i];
      if (left < 0) break;
    }
    return last;
  }

 private:
  random::Stream stream_;
  std::uint64_t next_ = 0;
};

}  // namespace flatline::rare
