#pragma once
// One kind of trouble, and the ways to force one occurrence of it into an episode.

#include <cstddef>
#include <cstdint>
#include <span>

#include "rare/beat_grid.hpp"
#include "rare/episodes.hpp"
#include "rare/proposal_weights.hpp"
#include "rare/recurrence.hpp"
#include "rare/trouble_history.hpp"

namespace flatline::rare {

/// Where a forced occurrence is put.
enum class Placement : std::uint8_t {
  window,        ///< It begins in the window, ends in it, or covers it.
  window_begin,  ///< It is going on when the window begins.
  past           ///< It ends in the past, where only the memory of a detector keeps it.
};

struct ForcedTrouble {
  /// `rarest`: a length that occurs less often than this per month is negligible.
  ForcedTrouble(const world::Process& process, Placement placement, const Episodes& episodes,
                double rarest, ProposalWeights& weights);

  Recurrence law;
  Placement placement;             ///< Unless it is forced into the past.
  Tails lengths;                   ///< Empty if the trouble never lasts.
  std::size_t first_proposal = 0;  ///< The index of the proposal for its first tail.
};

/// One episode of a run.
struct Scene {
  const Episodes& episodes;
  std::size_t episode;
  const BeatGrid& beats;
};

/// Draws the start of a forced occurrence of this length.
SimInstant forced_start(Placement placement, Duration length, const Scene& scene,
                        SequentialDraws& draws);
/// The density of forced_start() at the start of `occurrence`, per second.
double density_of(const Occurrence& occurrence, Placement placement, const Scene& scene);
/// The same for Placement::window_begin.
double density_at_begin(const Occurrence& occurrence, SimInstant window_begin);

}  // namespace flatline::rare
