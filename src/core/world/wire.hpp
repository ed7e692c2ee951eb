#pragma once
// One direction of a connection: a link that carries single packets, and keeps their order.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "flatline/world/link.hpp"

namespace flatline::world {

/// What a link is made from.
struct LinkParts {
  LinkLaw law;
  std::string name;
  Conditions conditions;
  std::shared_ptr<Bottleneck> shared_queue = nullptr;
};

/// What a connection needs besides the link of its messages.
struct ReturnPath {
  LinkParts link;
  Timeline sender_crashes;
};

/// A packet of this size goes past the queue of its link.
inline constexpr std::int64_t kPastQueue = -1;

class Wire {
 public:
  Wire(LinkParts parts, const random::StreamFactory& streams, SimInstant begin);

  struct Outcome {
    SimInstant arrival{};         ///< never() if the packet is lost.
    Fate fate = Fate::delivered;  ///< `held`: it arrives, but a hold-up made it late.
  };
  /// Sends packet `index`. Consecutive numbers are fastest. REQUIRES: `t` never goes back.
  Outcome carry(SimInstant t, std::uint64_t index, std::int64_t bytes) {
    const SimInstant arrival = peek(t, index);
    if (arrival == SimInstant::never()) [[unlikely]]
      return carry_undrawn(t, index, bytes);
    commit(t, arrival);
    return {arrival, Fate::delivered};
  }
  /// When that packet would arrive; never() if it would be lost, or is not drawn yet.
  [[nodiscard]] SimInstant peek(SimInstant t, std::uint64_t index) const {
    const std::uint64_t place = index - first_drawn_;
    if (place >= kBlock || t >= drawn_until_) return SimInstant::never();
    const SimInstant drawn = (*arrivals_)[place];
    return drawn == SimInstant::never() ? drawn : std::max(last_arrival_, t + (drawn - drawn_at_));
  }
  /// Sends the packet for which peek() gave this arrival.
  void commit(SimInstant t, SimInstant arrival) {
    now_ = t;
    last_arrival_ = arrival;
  }
  /// carry() for a packet whose number is out of sequence.
  Outcome carry_alone(SimInstant t, std::uint64_t index, std::int64_t bytes);

  /// As Link::next_interruption(). `t` may lie before the last packet.
  [[nodiscard]] SimInstant next_interruption(SimInstant t) {
    return link_.next_interruption(now_ = std::max(now_, t));
  }
  [[nodiscard]] Duration median_delay() const { return median_delay_; }

 private:
  static constexpr std::size_t kBlock = 256;

  Outcome carry_undrawn(SimInstant t, std::uint64_t index, std::int64_t bytes);
  void draw_block(SimInstant t, std::uint64_t index);

  // When the packets of a block would arrive if all were sent at `drawn_at_`. Their delays and
  // losses hold up to `drawn_until_`.
  std::unique_ptr<std::array<SimInstant, kBlock>> arrivals_;
  SimInstant drawn_at_{};
  std::uint64_t first_drawn_ = 0;
  SimInstant drawn_until_ = SimInstant::before_all();
  SimInstant now_ = SimInstant::before_all(), last_arrival_ = SimInstant::before_all();
  std::uint64_t next_index_ = 0, in_sequence_ = 0;  // of the packets that were drawn one by one
  bool may_draw_ahead_;
  Duration median_delay_;
  Link link_;
};

}  // namespace flatline::world
