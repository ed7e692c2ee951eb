#pragma once
// Scratch space for the crash experiments of a run. A span is the time between the sending of two
// heartbeats that arrive. Span t ends with heartbeat t of the run, counted from 1.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "flatline/base/time.hpp"

namespace flatline::sim {

struct RunSpans {
  /// The spans [first, last) begin in the same batch. Either all of them are measured, or none.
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
  /// Ascending. Filled only if there is a sample and a detector keeps a window of gaps.
  std::vector<Disturbance> disturbances;

  /// The spans that count for the current curve, ascending. The last entry is a sentinel beyond the
  /// run.
  std::vector<Piece> counted;
  const Piece* next_counted = nullptr;
  /// The first of `counted` that ends after span t. REQUIRES: t never decreases for one curve.
  [[nodiscard]] const Piece* counted_from(std::size_t t) {
    while (next_counted->last <= t) ++next_counted;
    return next_counted;
  }

  /// A hypothetical crash: the span that it lies in, and where to write when each row would suspect
  /// the node.
  struct Moment {
    std::size_t span = 0;
    SimInstant* suspicions = nullptr;
  };
  std::vector<Moment> moments;
};

}  // namespace flatline::sim
