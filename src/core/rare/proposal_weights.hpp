#pragma once
// Adaptive importance sampling. A proposal is one way to steer an episode, and its weight says how
// often it is chosen. All weights give the same rates in the long run, but good weights converge
// much faster. So the weights adapt to the false alarms seen so far.

#include <cstddef>
#include <span>
#include <vector>

namespace flatline::rare {

/// The weights of proposals, of which each episode chooses one. The weights need not add up to 1.
class ProposalWeights {
 public:
  /// Adds `count` proposals that share `weight`, and returns the index of the first.
  std::size_t add(std::size_t count, double weight);

  [[nodiscard]] double operator[](std::size_t proposal) const { return weights_[proposal]; }
  [[nodiscard]] std::span<const double> of(std::size_t first, std::size_t count) const {
    return std::span(weights_).subspan(first, count);
  }

  /// Records what an episode with this proposal added to the variance of the estimate.
  void add_variance(std::size_t proposal, double variance) { variances_[proposal] += variance; }
  /// Shifts weight to the proposals that added most variance since the last call. Their false
  /// alarms then come more often and weigh less. No weight falls to 0.
  void learn();

 private:
  std::vector<double> first_weights_, weights_, variances_;
};

/// Each episode chooses one proposal for its troubles and one for its links.
struct Proposals {
  explicit Proposals(bool may_force_all_links);

  static constexpr std::size_t kNoTrouble = 0;
  ProposalWeights troubles;  ///< kNoTrouble, or one tail of the lengths of one trouble.
  ProposalWeights forcing;   ///< Indexed by LinkForcing.
};

}  // namespace flatline::rare
