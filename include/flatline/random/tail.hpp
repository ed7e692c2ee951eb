#pragma once
// Finds the samples of a distribution that exceed a limit, from their raw draws alone. That is many
// times faster than computing each sample.

#include <cstdint>
#include <vector>

#include "flatline/random/distribution.hpp"
#include "flatline/random/stream.hpp"

namespace flatline::random {

class Tail {
 public:
  /// The samples of `law` that are above `limit_ns`.
  Tail(Sampler law, std::int64_t limit_ns);

  /// The smallest limit whose tail has at most this share.
  [[nodiscard]] static std::int64_t limit_for(const Sampler& law, double share);

  /// The probability that a sample lies in the tail.
  [[nodiscard]] double share() const { return share_; }
  /// How many of the n draws from `first` on come before the first whose sample lies in the tail.
  [[nodiscard]] std::uint64_t count_until(const Stream& draws, std::uint64_t first,
                                          std::uint64_t n) const;

 private:
  [[nodiscard]] std::uint64_t count_in_mixture(const Stream& draws, std::uint64_t first,
                                               std::uint64_t n) const;

  Sampler law_;
  std::int64_t limit_ns_;
  double share_ = 0;
  std::uint64_t least_ = 0;                // No smaller draw gives a sample in the tail.
  std::vector<std::uint64_t> least_each_;  // The same for each component of a mixture.
};

}  // namespace flatline::random
