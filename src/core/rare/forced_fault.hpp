#pragma once
// One kind of fault, and the ways to force one occurrence of it into an episode.
//
// The proposal draws a length from a tail, then a start with density g, and then the neighbours of
// that occurrence as the scenario would (occurrence_history.hpp). Any occurrence of the resulting
// history could have been the forced one, so the likelihood ratio is a sum over them:
//
//   R = sum of t(length) * g(start | length) / rate(start)
//
// t is the likelihood ratio of the length (tails.hpp), and `rate` the unforced rate of starts.

#include <cstddef>
#include <cstdint>

#include "rare/beat_grid.hpp"
#include "rare/episodes.hpp"
#include "rare/occurrence_history.hpp"
#include "rare/proposal_weights.hpp"
#include "rare/recurrence.hpp"

namespace flatline::rare {

/// Where a forced occurrence is put.
enum class Placement : std::uint8_t {
  window,        ///< It begins in the window, ends in it, or covers it.
  window_begin,  ///< It is going on when the window begins.
  past           ///< It ends in the past, where only the memory of a detector keeps it.
};

struct ForcedFault {
  /// `rarest`: a length that occurs less often than this per month is negligible.
  ForcedFault(const world::Process& process, Placement placement, const Episodes& episodes,
              double rarest, ProposalWeights& weights);

  Recurrence recurrence;
  Placement placement;             ///< Unless it is forced into the past.
  Tails lengths;                   ///< Empty if the fault never lasts.
  std::size_t first_proposal = 0;  ///< The index of the proposal for its first tail.
};

/// One episode of a run.
struct EpisodeContext {
  const Episodes& episodes;
  std::size_t episode;
  const BeatGrid& beats;
};

/// Draws the start of a forced occurrence of this length.
SimInstant forced_start(Placement placement, Duration length, const EpisodeContext& context,
                        SequentialDraws& draws);
/// The density of forced_start() at the start of `occurrence`, per second.
double density_of(const Occurrence& occurrence, Placement placement, const EpisodeContext& context);
/// The same for Placement::window_begin.
double density_at_begin(const Occurrence& occurrence, SimInstant window_begin);

}  // namespace flatline::rare
