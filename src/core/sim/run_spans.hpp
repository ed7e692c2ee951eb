#pragma once
// Room to book the crash experiments of a run in. Span t ends with heartbeat t of the run, counted
// from 1.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "flatline/base/time.hpp"

namespace flatline::sim {

struct RunSpans {
  /// Spans [first, last) begin in one batch, and are measured or not as a whole.
  std::size_t first = 1, last = 1;
  std::vector<std::int64_t> low, high;

  /// Spans [first, last) that count `weight` times where they are calm.
  struct Piece {
    std::size_t first = 0, last = 0;
    std::int64_t weight = 0;
  };
  std::vector<Piece> sampled;  ///< Ascending; only with a sample. Other spans do not count.

  /// From span `first` on, the last long silence ended with heartbeat number `seq`.
  struct Disturbance {
    std::size_t first = 0;
    std::int64_t seq = 0;
  };
  /// Ascending; only with a sample, and detectors that keep gaps.
  std::vector<Disturbance> disturbances;

  /// The spans that count for the curve whose turn it is. Ascending; the last lies beyond the run.
  std::vector<Piece> counted;
  const Piece* next_counted = nullptr;
  /// The first of `counted` that ends after span t. REQUIRES: t never falls during a curve's turn.
  [[nodiscard]] const Piece* counted_from(std::size_t t) {
    while (next_counted->last <= t) ++next_counted;
    return next_counted;
  }

  /// Moments at which the node might crash, with the span that each lies in, and where to write
  /// what follows.
  struct Moment {
    std::size_t span = 0;
    SimInstant* suspicions = nullptr;
  };
  std::vector<Moment> moments;
};

}  // namespace flatline::sim
