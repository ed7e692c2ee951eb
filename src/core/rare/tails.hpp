#pragma once
// Nested upper tails of a distribution of durations, each rarer than the one before. Steering draws
// from a tail instead of the whole distribution. If it picks tail i with chance w_i, a sample x has
// the likelihood ratio
//
//   t(x) = sum of w_i / share_i over the tails that hold x.

#include <cstddef>
#include <span>
#include <vector>

#include "flatline/random/distribution.hpp"
#include "rare/sequential_draws.hpp"
#include "world/steering.hpp"

namespace flatline::rare {

class Tails {
 public:
  /// The samples that are longer than `above`.
  struct Tail {
    Duration above{};
    double share = 0;             ///< The probability of the tail.
    std::vector<double> of_part;  ///< For each component of a mixture: its share in the tail.
    std::vector<double> chances;  ///< For each component: its share of the tail.
  };

  explicit Tails(const random::Sampler& distribution);

  /// The tail of all samples that are longer than `length`; its share may be 0.
  [[nodiscard]] Tail above(Duration length) const;
  /// The largest tail whose share is at most `share`. If only the longest value of the distribution
  /// is left, it is the tail of that value, whatever its share.
  [[nodiscard]] Tail with_share(double share) const;

  /// REQUIRES: the tail lies within all earlier tails, and is not empty.
  void add(Tail tail) { tails_.push_back(std::move(tail)); }
  [[nodiscard]] std::size_t size() const { return tails_.size(); }
  [[nodiscard]] const Tail& operator[](std::size_t i) const { return tails_[i]; }

  /// A sample of a tail of this distribution. REQUIRES: the tail is not empty.
  [[nodiscard]] world::Transmission::Delay draw(const Tail& tail, SequentialDraws& draws) const;
  /// A sample that lies in `outer`, but not in `inner`. REQUIRES: there is one.
  [[nodiscard]] world::Transmission::Delay draw(const Tail& outer, const Tail& inner,
                                                SequentialDraws& draws) const;
  /// A sample of the whole distribution.
  [[nodiscard]] world::Transmission::Delay draw(SequentialDraws& draws) const {
    const std::uint64_t bits = draws.bits();
    return {{distribution_(bits)}, bits};
  }
  /// The likelihood ratio of `length` if a tail is picked by these weights, multiplied by the sum
  /// of the weights.
  [[nodiscard]] double likelihood_ratio(Duration length, std::span<const double> weights) const;

  /// A component of a mixture, or the whole of any other distribution.
  struct Part {
    double weight = 0;
    random::Sampler sampler;
  };
  [[nodiscard]] const std::vector<Part>& parts() const { return parts_; }

 private:
  void add_parts(const random::Sampler& distribution, double weight);

  random::Sampler distribution_;
  std::vector<Part> parts_;  // none is a mixture
  std::vector<Tail> tails_;
};

/// The random bits that give the sample with this share of the distribution above it.
std::uint64_t bits_below_share(double share);

}  // namespace flatline::rare
