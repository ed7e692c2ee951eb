#pragma once
// The intervals of one recurring trouble in a steered run. In most episodes the trouble comes
// unforced. In some, one occurrence, often a very long one, is forced into the window.

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "flatline/world/steering.hpp"
#include "rare/episodes.hpp"
#include "rare/proposal_weights.hpp"
#include "rare/sequential_draws.hpp"
#include "rare/tails.hpp"

namespace flatline::rare {

/// Where a forced occurrence is put.
enum class Placement : std::uint8_t {
  window,       ///< It begins in the window, ends in it, or covers it.
  window_begin  ///< It is going on when the window begins.
};

/// The parameters for forcing one trouble.
struct ForcedTrouble {
  /// `rarest`: a length that occurs less often than this per month is negligible.
  ForcedTrouble(const world::Recurring& trouble, Placement placement, const Episodes& episodes,
                double rarest, ProposalWeights& weights);

  Placement placement;
  double cycle_s;
  Tails lengths;                   ///< Empty if the trouble never lasts.
  std::size_t first_proposal = 0;  ///< The index of the proposal for its first tail.
};

class TroubleScript {
 public:
  /// `weights`: one for each tail. REQUIRES: all arguments outlive this object.
  TroubleScript(const world::Recurring& trouble, const ForcedTrouble& forced,
                std::span<const double> weights, const Episodes& episodes,
                const random::Stream& draws);

  /// Adds the next episode, and forces an occurrence from `tail` if one is given. Returns the
  /// likelihood ratio of the episode's intervals (forced over unforced), multiplied by the sum of
  /// the weights.
  double add_episode(std::optional<std::size_t> tail);

  [[nodiscard]] const std::vector<world::Interval>& intervals() const { return intervals_; }

 private:
  // The gap after an occurrence, and the length of the next occurrence.
  struct Cycle {
    Duration gap = kLongestTime;
    Duration length{};
  };
  [[nodiscard]] world::IntervalSource fresh_source();
  Cycle next_cycle();
  double add_natural();
  double add_forced(std::size_t tail);
  [[nodiscard]] SimInstant forced_start(Duration length);
  double add(SimInstant start, Duration length);

  const world::Recurring* trouble_;
  const ForcedTrouble* forced_;
  std::span<const double> weights_;
  const Episodes* episodes_;
  SequentialDraws draws_;
  std::size_t episode_ = 0;
  world::OnWake on_wake_ = world::OnWake::send;

  // The unforced trouble. Its clock is ahead of the run by `ahead_`.
  world::IntervalSource natural_;
  std::optional<world::Interval> next_natural_;
  Duration ahead_{};
  // A second source gives the neighbours of forced occurrences.
  world::IntervalSource neighbours_;
  std::optional<world::Interval> last_neighbour_;

  std::vector<world::Interval> intervals_;
};

}  // namespace flatline::rare
