#pragma once
// Room to make the heartbeats of a run in.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "flatline/base/ids.hpp"
#include "flatline/base/time.hpp"
#include "flatline/world/link.hpp"

namespace flatline::sim {

/// The vectors are room, and only grow.
struct RunBuffer {
  std::vector<std::uint64_t> bits;
  std::vector<LocalInstant> due;
  std::vector<SimInstant> made, fates;  ///< When each was sent, and when it arrives or never().
  std::vector<SimInstant> lost;         ///< Of these, when the lost ones were sent.
  world::Incidents incidents;           ///< What else the link tells of them.
  std::vector<LocalInstant> stamps;     ///< Run::stamps.
  // Those on their way. One that comes twice stands here with its earlier arrival.
  std::size_t count = 0;
  std::vector<SimInstant> sent, at;
  std::vector<SeqNo> seq;
  struct Twice {
    SeqNo seq{};
    SimInstant original{}, copy{};
  };
  std::vector<Twice> twice;  ///< No room: all that come twice, ascending.
  std::vector<SimInstant> soonest;

  /// For n heartbeats more.
  void make_room(std::size_t n);
  /// Parts the n that were made, numbered from `first` on, into those on their way and those lost.
  /// Returns how many are lost. It takes the copies out of `incidents`.
  std::size_t sort_out(std::int64_t first, std::size_t n);
  /// For each of those on their way, the first arrival of it and all after it. If nothing
  /// overtakes, that is `at` itself. Valid until the next change.
  [[nodiscard]] const SimInstant* first_arrivals();
  /// The end of those from `begin` on that arrive before `limit`, in order and before the rest. One
  /// that comes twice is the last of them; `next_twice` is the first such from `begin` on.
  [[nodiscard]] std::size_t in_order(const SimInstant* first_arrivals, std::size_t begin,
                                     SimInstant limit, SeqNo next_twice) const;
  /// Forgets the first n on their way.
  void drop(std::size_t n);
};

}  // namespace flatline::sim
