#pragma once
// Room to make the heartbeats of a run in.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "flatline/base/ids.hpp"
#include "flatline/base/time.hpp"

namespace flatline::sim {

/// The vectors are room, and only grow.
struct RunBuffer {
  std::vector<std::uint64_t> bits;
  std::vector<LocalInstant> due;
  std::vector<SimInstant> made, fates;  ///< When each was sent, and when it arrives or never().
  std::vector<SimInstant> lost;         ///< Of these, when the lost ones were sent.
  std::vector<LocalInstant> stamps;     ///< Run::stamps.
  // Those on their way.
  std::size_t count = 0;
  std::vector<SimInstant> sent, at;
  std::vector<SeqNo> seq;

  /// For n heartbeats more.
  void make_room(std::size_t n);
  /// Parts the n that were made, numbered from `first` on, into those on their way and those lost.
  /// Returns how many are lost.
  std::size_t sort_out(std::int64_t first, std::size_t n);
  /// How many of those on their way arrive before `limit`, one after the other and before the rest.
  [[nodiscard]] std::size_t in_order(SimInstant limit) const;
  /// Forgets the first n on their way.
  void drop(std::size_t n);
};

}  // namespace flatline::sim
