#pragma once
// How often each way to steer an episode is taken. Every mix gives the same rates in the long run,
// but one that suits the rows gives them much sooner. So the mix learns from the false alarms.

#include <cstddef>
#include <span>
#include <vector>

namespace flatline::rare {

/// Ways of which an episode takes one. Their weights need not add up to 1.
class ProposalWeights {
 public:
  /// Adds so many ways that share `weight`, and returns the number of the first.
  std::size_t add(std::size_t count, double weight);

  [[nodiscard]] double operator[](std::size_t proposal) const { return weights_[proposal]; }
  [[nodiscard]] std::span<const double> of(std::size_t first, std::size_t count) const {
    return std::span(weights_).subspan(first, count);
  }

  /// Notes that an episode which took this way added so much to the doubt of the rows.
  void add_variance(std::size_t proposal, double variance) { variances_[proposal] += variance; }
  /// Gives more weight to the ways that were blamed since the last time, which makes their false
  /// alarms weigh less. No way is ever given up.
  void learn();

 private:
  std::vector<double> first_weights_, weights_, variances_;
};

/// The two choices of an episode.
struct Proposals {
  explicit Proposals(bool may_force_all_links);

  static constexpr std::size_t kNoTrouble = 0;
  ProposalWeights troubles;  ///< kNoTrouble, or one tail of the lengths of one trouble.
  ProposalWeights forcing;   ///< By Weather.
};

}  // namespace flatline::rare
