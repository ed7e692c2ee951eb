#pragma once
// A TCP connection of Linux that carries small messages, packet by packet. It has only the rules
// that decide how long a reader hears nothing (docs/reference/MODEL.md lists them). Messages are
// counted, so a segment is a range of message numbers.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "base/fifo.hpp"
#include "world/retransmission_timer.hpp"
#include "world/wire.hpp"

namespace flatline::world {

class Connection {
 public:
  /// Ends are 0 and 1. `out` carries the packets of end 0, and `back` those of end 1. The settings
  /// of tcp are those of each end's own link.
  Connection(LinkParts out, LinkParts back, const random::StreamFactory& streams, SimInstant begin);

  /// The program at `end` writes messages of `bytes`. `number` addresses the draws of their packet
  /// if that leaves at once; without it, packets are numbered as they leave. REQUIRES: next() >=
  /// now.
  void write(std::size_t end, SimInstant now, std::int64_t messages, std::int64_t bytes,
             std::optional<std::uint64_t> number = std::nullopt);
  /// Whether a message that is written now leaves at once.
  [[nodiscard]] bool may_send(std::size_t end) const {
    const Sending& it = ends_[end].sending;
    return !is_recovering_ || (it.timeouts == 0 && it.newest <= it.acknowledged);
  }

  /// When the next packet arrives or the next timer fires; never() if the connection is idle.
  [[nodiscard]] SimInstant next() const {
    return std::min(std::min(ends_[0].next_arrival, ends_[1].next_arrival),
                    std::min(ends_[0].timer, ends_[1].timer));
  }
  struct Step {
    std::size_t end = 0;        ///< The endpoint of the event.
    std::int64_t messages = 0;  ///< Messages that became readable at this endpoint.
    SimInstant left{};          ///< When their packet was sent.
    bool gave_up = false;       ///< The retransmissions are used up. Call restart().
  };
  /// Does what happens at next(). The reader may then write an answer, which carries the
  /// acknowledgement. After that, call acknowledge().
  Step step();
  /// Sends the acknowledgement that `end` still owes, if any.
  void acknowledge(std::size_t end, SimInstant now) {
    if (ends_[end].receiving.owes_acknowledgement) send(end, now, 0, 0);
  }

  // Most messages meet an idle connection, and no packet of theirs is lost. These two do at once
  // what write() and step() would do then. They stop before a message of which a packet would
  // be lost or is not drawn yet. REQUIRES: is_idle().

  [[nodiscard]] bool is_idle() const {
    return !is_recovering_ && !is_silent_ && next() == SimInstant::never();
  }
  /// End 0 sends messages from `number` on, and end 1 acknowledges each. Returns how many it did.
  /// REQUIRES: the next one is then written.
  std::size_t send_calmly(std::span<const SimInstant> sent, std::uint64_t number,
                          SimInstant* arrivals);
  struct Exchange {
    SimInstant answered{}, answer_arrived{};
  };
  /// End 0 asks, end 1 answers at once, and end 0 acknowledges. All that must end before `limit`.
  bool exchange_calmly(SimInstant now, SimInstant limit, Exchange& out);

  /// The hosts send nothing more. What is under way still arrives.
  void silence();
  /// Replaces the connection by a new one. All that was not read is lost.
  void restart();
  /// Sends a packet of a handshake from `end`. Returns its arrival, or never() if it is lost.
  SimInstant send_bare(std::size_t end, SimInstant now);

  /// Whether a packet was lost, and the ends have not yet recovered.
  [[nodiscard]] bool is_recovering() const { return is_recovering_; }
  /// When the last recovery first met a partition; never() if it met none.
  [[nodiscard]] SimInstant first_cut() const { return first_cut_; }
  /// The packet fate that delayed a message since the last call. `delivered`: nothing.
  [[nodiscard]] Fate take_setback() { return std::exchange(setback_, Fate::delivered); }

  /// Messages that lie beyond a hole.
  struct Island {
    std::int64_t first = 0, end = 0;

    /// Takes in a segment, and returns where the messages without a hole end now.
    std::int64_t add(std::int64_t whole, std::int64_t from, std::int64_t to) {
      if (from <= whole) return std::max({whole, to, to >= first ? end : 0});
      if (end <= whole) {
        *this = {from, to};
      } else if (from <= end && to >= first) {
        *this = {std::min(first, from), std::max(end, to)};
      }
      return whole;
    }
  };

  /// What an end knows of its own messages, and what only the simulation knows.
  struct Sending {
    std::int64_t written = 0, sent = 0, acknowledged = 0;
    std::int64_t through = 0;                      ///< Messages that have arrived or are sure to.
    SimInstant through_left{}, through_arrival{};  ///< Of the packet that brings the last of them.
    SimInstant formed{};                           ///< When `sent` last grew.
    Island beyond;                                 ///< Further messages that are sure to arrive.
    std::int64_t newest = 0;                       ///< The first message of the newest segment.
    std::int64_t hole_end = 0;                     ///< As the other end has reported it.
    std::int64_t timeouts = 0;                     ///< Since the last acknowledgement.
    std::int64_t repairs_until = 0;  ///< The end has found a loss, and plans no probe below this.
    SimInstant oldest_left{};        ///< When the oldest open segment last left.
    SimInstant gives_up = SimInstant::never();
    std::int64_t recovered_at = 0;  ///< The acknowledgement that ends a recovery.
    SimInstant armed{};             ///< When the timer was last set.
    /// When the oldest open segment left; never() if it was sent again.
    SimInstant timed = SimInstant::never();
    bool plans_probe = false, has_probed = false;
  };
  [[nodiscard]] const Sending& sending(std::size_t end) const { return ends_[end].sending; }
  /// As Link::next_interruption(), for either link. REQUIRES: next() > t.
  [[nodiscard]] SimInstant next_interruption(SimInstant t) {
    return std::min(ends_[0].wire.next_interruption(t), ends_[1].wire.next_interruption(t));
  }
  /// For a connection that is simulated ahead of its writer: a queue that links share must see only
  /// the present. So only the packets that write() sends with a `number` enter it.
  void keep_out_of_shared_queue() { skips_queue_ = true; }

 private:
  struct Packet {
    SimInstant arrival{}, left{};
    std::int64_t first = 0, end = 0;  // its messages
    std::int64_t acknowledged = 0;
    SimInstant echo{};          // the time stamp that it returns
    std::int64_t hole_end = 0;  // a selective acknowledgement, if it lies above `acknowledged`
  };
  struct Receiving {
    std::int64_t read = 0;
    SimInstant echo{};
    Island beyond;
    bool owes_acknowledgement = false;
  };
  struct End {
    End(LinkParts parts, const random::StreamFactory& streams, SimInstant begin);

    SimInstant next_arrival = SimInstant::never();  // of its own packets, at the other end
    SimInstant timer = SimInstant::never();
    Sending sending;
    Receiving receiving;
    Fifo<Packet> under_way;
    std::uint64_t packets = 0;
    std::int64_t bytes = 0;  // of a message
    Tcp law;
    RetransmissionTimer timeout;
    Wire wire;
  };

  void send(std::size_t end, SimInstant now, std::int64_t first, std::int64_t last,
            std::optional<std::uint64_t> number = std::nullopt);
  void renew_timers();
  void forget_steered_past(SimInstant now);
  void lose(SimInstant now, Fate fate);
  void send_new(std::size_t end, SimInstant now, std::optional<std::uint64_t> number);
  void repeat_oldest(std::size_t end, SimInstant now);
  void arm(End& end, SimInstant now, bool for_probe) const;
  [[nodiscard]] static SimInstant due(const End& end);
  Step arrive(std::size_t from);
  void take_acknowledgement(std::size_t end, const Packet& packet);
  Step time_out(std::size_t end);

  std::array<End, 2> ends_;
  // Timers run only during a recovery. So a packet that is merely late is not sent again.
  bool is_recovering_ = false;
  bool is_silent_ = false, skips_queue_ = false;
  // End 0 gives write() a number for each message. Its other packets are then out of sequence.
  bool numbers_messages_ = false;
  SimInstant next_window_ = SimInstant::before_all();  // of the steering
  SimInstant forgot_at_ = SimInstant::before_all();
  Fate setback_ = Fate::delivered;
  SimInstant first_cut_ = SimInstant::never();
};

// Message numbers only count relative to each other, so this leaves them as they are.
inline bool Connection::exchange_calmly(SimInstant now, SimInstant limit, Exchange& out) {
  auto& [asker, answerer] = ends_;
  const SimInstant answered = asker.wire.drawn().peek(now, asker.packets);
  const SimInstant arrived = answerer.wire.drawn().peek(answered, answerer.packets);
  const SimInstant acknowledged = asker.wire.drawn().peek(arrived, asker.packets + 1);
  if (acknowledged >= limit) return false;
  asker.wire.drawn().commit(arrived, acknowledged);
  answerer.wire.drawn().commit(answered, arrived);
  asker.packets += 2;
  ++answerer.packets;
  asker.timeout.learn(arrived - now);
  answerer.timeout.learn(acknowledged - answered);
  out = {answered, arrived};
  return true;
}

}  // namespace flatline::world
