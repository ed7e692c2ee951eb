#pragma once
// Draws, for each episode and monitor, how long a deadline waits for the monitor's next check.
//
// Over all phases, the wait is uniform up to the time between two checks. A silence that passes its
// deadline by a moment can be far more frequent than a longer one, and only a very short wait turns
// it into a false alarm. So some episodes give one monitor a wait whose logarithm is about uniform.

#include <algorithm>
#include <vector>

#include "base/plain_math.hpp"
#include "rare/episodes.hpp"
#include "rare/sequential_draws.hpp"

namespace flatline::rare {

class CheckProposal {
 public:
  /// REQUIRES: `episodes` outlives this.
  CheckProposal(const Episodes& episodes, std::size_t pairs, SequentialDraws draws)
      : episodes_(&episodes), pairs_(pairs) {
    constexpr double kForced = 0.3, kShortest = 1e-4;
    const double span = plain_log(1 + 1 / kShortest);
    for (std::size_t e = 0; e < episodes.count; ++e) {
      const std::size_t forced = draws.hits(kForced) ? draws.below(pairs) : pairs;
      double densities = 0;
      for (std::size_t pair = 0; pair < pairs; ++pair) {
        const double even = draws.uniform();
        waits_.push_back(pair == forced ? kShortest * (plain_exp(even * span) - 1) : even);
        densities += 1 / ((waits_.back() + kShortest) * span);
      }
      weights_.push_back(1 / (1 - kForced + kForced * densities / static_cast<double>(pairs)));
    }
  }

  /// As a share of the time between two checks.
  [[nodiscard]] double wait_at(SimInstant deadline, std::size_t pair) const {
    return waits_[episode_at(deadline) * pairs_ + pair];
  }
  /// The inverse of the likelihood ratio.
  [[nodiscard]] double weight_at(SimInstant t) const { return weights_[episode_at(t)]; }

 private:
  [[nodiscard]] std::size_t episode_at(SimInstant t) const {
    return std::min(episodes_->at(std::max(t, SimInstant{})), weights_.size() - 1);
  }

  const Episodes* episodes_;
  std::size_t pairs_;
  std::vector<double> waits_, weights_;
};

}  // namespace flatline::rare
