#pragma once
// A random moment is more likely to fall into a long interval than into a short one. If lengths
// have the density f(x), the interval around such a moment has the density x f(x) / E[X].

#include <vector>

#include "flatline/random/distribution.hpp"
#include "rare/sequential_draws.hpp"

namespace flatline::rare {

class SizeBiased {
 public:
  explicit SizeBiased(const random::Sampler& distribution);

  /// Draws each length in proportion to its probability times its size. REQUIRES: the distribution
  /// has samples above 0.
  [[nodiscard]] Duration draw(SequentialDraws& draws) const;

 private:
  // The samples of one part whose upper-tail probability lies between `share` and half of it.
  struct Band {
    std::size_t part = 0;
    double share = 0, longest_ns = 0;
  };
  std::vector<random::Sampler> parts_;
  std::vector<Band> bands_;
  std::vector<double> weights_;  // by band: its probability times its longest sample
  double all_weights_ = 0;
};

}  // namespace flatline::rare
