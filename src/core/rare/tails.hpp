#pragma once
// Ever rarer upper tails of a law of durations. Steering draws from them in place of the law.

#include <cstddef>
#include <span>
#include <vector>

#include "flatline/random/distribution.hpp"
#include "flatline/world/steering.hpp"
#include "rare/sequential_draws.hpp"

namespace flatline::rare {

class Tails {
 public:
  /// The samples that are longer than `above`.
  struct Tail {
    Duration above{};
    double share = 0;             ///< Of all samples.
    std::vector<double> of_part;  ///< The share of each part of a mixture that lies in the tail.
    std::vector<double> chances;  ///< That a sample of the tail comes from each part.
  };

  explicit Tails(const random::Sampler& law);

  /// The tail of all samples that are longer than `length`; its share may be 0.
  [[nodiscard]] Tail above(Duration length) const;
  /// The largest tail whose share is at most `share`. If only the longest value of the law is left,
  /// it is the tail of that value, whatever its share.
  [[nodiscard]] Tail with_share(double share) const;

  /// REQUIRES: the tail lies within those that were added, and is not empty.
  void add(Tail tail) { tails_.push_back(std::move(tail)); }
  [[nodiscard]] std::size_t size() const { return tails_.size(); }
  [[nodiscard]] const Tail& operator[](std::size_t i) const { return tails_[i]; }

  [[nodiscard]] world::Transmission::Delay draw(std::size_t tail, SequentialDraws& draws) const;
  /// A sample of the whole law.
  [[nodiscard]] world::Transmission::Delay draw(SequentialDraws& draws) const;
  /// How many times as often `length` is drawn if the tails are picked with these weights, times
  /// their sum.
  [[nodiscard]] double likelihood_ratio(Duration length, std::span<const double> weights) const;

 private:
  struct Part {
    double weight = 0;
    random::Sampler law;
  };
  void add_parts(const random::Sampler& law, double weight);

  random::Sampler law_;
  std::vector<Part> parts_;  // none is a mixture
  std::vector<Tail> tails_;
};

}  // namespace flatline::rare
