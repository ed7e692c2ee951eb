#pragma once
// The buffer in which the stream engine generates a run of heartbeats.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "flatline/base/ids.hpp"
#include "flatline/base/time.hpp"
#include "flatline/world/link.hpp"

namespace flatline::sim {

/// The vectors are reused and only grow, so their sizes are not counts.
struct RunBuffer {
  std::vector<std::uint64_t> bits;
  std::vector<LocalInstant> due;
  /// Send time, and arrival or never(), of each new heartbeat.
  std::vector<SimInstant> made, fates;
  std::vector<SimInstant> lost;      ///< The send times of the lost ones.
  world::Incidents incidents;        ///< Those that are duplicated or held up by a loss.
  std::vector<LocalInstant> stamps;  ///< Run::stamps.
  // The heartbeats in flight. A duplicated heartbeat appears once, with its earlier arrival.
  std::size_t count = 0;
  std::vector<SimInstant> sent, at;
  std::vector<SeqNo> seq;
  struct DuplicatedHeartbeat {
    SeqNo seq{};
    SimInstant original{}, copy{};
  };
  std::vector<DuplicatedHeartbeat>
      duplicated;  ///< Exactly the duplicated heartbeats, by ascending number.
  struct Resent {
    SeqNo seq{};
    Duration waited{};
  };
  std::vector<Resent> resent;  ///< Exactly those that tcp brings late, by ascending number.
  std::vector<SimInstant> soonest;

  /// Grows the vectors to take n more heartbeats.
  void make_room(std::size_t n);
  /// Splits the n new heartbeats, numbered from `first` on, into those in flight and the lost ones.
  /// Returns the number of lost ones. Takes `duplicated` and `resent` from `incidents`.
  std::size_t sort_out(std::int64_t first, std::size_t n);
  /// For each heartbeat in flight, the earliest arrival among it and all later ones. This is `at`
  /// itself if no heartbeat overtakes another. Valid until the buffer changes.
  [[nodiscard]] const SimInstant* first_arrivals();
  /// The end of the longest range from `begin` whose heartbeats arrive before `limit` and are not
  /// overtaken. A duplicated heartbeat is the last of its range. `next_duplicated` is the first
  /// duplicated heartbeat from `begin` on.
  [[nodiscard]] std::size_t in_order(const SimInstant* first_arrivals, std::size_t begin,
                                     SimInstant limit, SeqNo next_duplicated) const;
  /// Removes the first n heartbeats in flight.
  void drop(std::size_t n);
};

}  // namespace flatline::sim
