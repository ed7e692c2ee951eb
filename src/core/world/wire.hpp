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

struct QuestionPath;

/// What a connection needs besides the link of its messages.
struct ReturnPath {
  LinkParts link;
  Timeline sender_crashes;
  bool redials = false;  ///< The reader replaces a silent connection, as etcd does.
  /// When the connection was opened, if the link of the other direction uses the same one.
  std::shared_ptr<SimInstant> connected = nullptr;
  bool only_answers = false;  ///< The reader opens the connection, and has to ask again on it.
  std::shared_ptr<QuestionPath> questions = nullptr;  ///< Null unless the messages answer these.
};

/// A packet of this size goes past the queue of its link.
inline constexpr std::int64_t kPastQueue = -1;

/// Packets whose fates are drawn already. A loop may work on a copy, which stays in registers.
struct DrawnPackets {
  /// When packet `index` would arrive; never() if it would be lost, or is not drawn yet.
  [[nodiscard]] SimInstant peek(SimInstant t, std::uint64_t index) const {
    if (!has(t, index)) return SimInstant::never();
    const SimInstant drawn = arrivals[index - first];
    return drawn == SimInstant::never() ? drawn : std::max(last_arrival, t + (drawn - at));
  }
  /// Sends the packet for which peek() gave this arrival.
  void commit(SimInstant t, SimInstant arrival) {
    now = t;
    last_arrival = arrival;
  }
  [[nodiscard]] bool has(SimInstant t, std::uint64_t index) const {
    return index - first < count && t < until;
  }

  /// If all were sent at `at`. Their delays and losses hold up to `until`.
  const SimInstant* arrivals = nullptr;
  std::uint64_t first = 0, count = 0;
  SimInstant at{}, until{};
  SimInstant now = SimInstant::before_all(), last_arrival = SimInstant::before_all();
};

class Wire {
 public:
  Wire(LinkParts parts, const random::StreamFactory& streams, SimInstant begin);

  struct Outcome {
    SimInstant arrival{};         ///< never() if the packet is lost.
    Fate fate = Fate::delivered;  ///< `held`: it arrives, but a hold-up made it late.
  };
  /// Sends packet `index`. Consecutive numbers are fastest. REQUIRES: `t` never goes back.
  Outcome carry(SimInstant t, std::uint64_t index, std::int64_t bytes) {
    const SimInstant arrival = drawn_.peek(t, index);
    if (arrival == SimInstant::never()) [[unlikely]]
      return carry_undrawn(t, index, bytes);
    drawn_.commit(t, arrival);
    return {arrival, Fate::delivered};
  }
  [[nodiscard]] DrawnPackets& drawn() { return drawn_; }
  /// Draws the fate of one packet if it is steered, and returns whether it did. REQUIRES: that
  /// packet is then the next to be sent, at `t`.
  bool draw_steered(SimInstant t, std::uint64_t index);
  /// carry() for a packet whose number is out of sequence.
  Outcome carry_alone(SimInstant t, std::uint64_t index, std::int64_t bytes);

  /// As Link::next_interruption(). `t` may lie before the last packet.
  [[nodiscard]] SimInstant next_interruption(SimInstant t) {
    return link_.next_interruption(drawn_.now = std::max(drawn_.now, t));
  }
  [[nodiscard]] const LinkSteering* steering() const { return steering_; }
  [[nodiscard]] Duration median_delay() const { return median_delay_; }

 private:
  static constexpr std::size_t kBlock = 256;

  Outcome carry_undrawn(SimInstant t, std::uint64_t index, std::int64_t bytes);
  std::span<SimInstant> room_for(SimInstant t, std::uint64_t index, std::size_t count,
                                 SimInstant until);
  void draw_block(SimInstant t, std::uint64_t index);

  DrawnPackets drawn_;
  std::unique_ptr<std::array<SimInstant, kBlock>> arrivals_;
  SimInstant uninterrupted_until_ = SimInstant::before_all();
  std::uint64_t next_index_ = 0, in_sequence_ = 0;  // of the packets that were drawn one by one
  bool may_draw_ahead_;
  const LinkSteering* steering_;
  Duration median_delay_;
  Link link_;
};

}  // namespace flatline::world
