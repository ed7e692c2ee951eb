#pragma once
// Links: what happens to a message between two nodes. Everything is decided at the send instant:
// the cut, the loss, the delay. Draws are addressed by the message's index on its link, burst
// states by time, so changing the heartbeat interval changes neither the bursts nor another link.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/random/distribution.hpp"
#include "flatline/random/stream.hpp"
#include "flatline/random/tail.hpp"
#include "flatline/world/bottleneck.hpp"
#include "flatline/world/burst_state.hpp"
#include "flatline/world/extra_delay.hpp"
#include "flatline/world/model.hpp"
#include "flatline/world/recorded.hpp"
#include "flatline/world/timeline.hpp"

namespace flatline::world {

/// What one direction of a pair is made of, resolved from the rules and compiled.
struct LinkLaw {
  random::Sampler delay;
  Duration shift{};  ///< Added to every delay: half the round trip between two zones.
  double loss = 0;   ///< Read only without `bursts`.
  std::optional<BurstLaw> bursts;
  double duplicate = 0;
  Order order = Order::any;
  Duration correlation_time{};          ///< 0: delays are independent.
  std::optional<OrderedRecord> record;  ///< Instead of independent delays.
  Queue queue;                          ///< bytes_per_second 0: none.
  CrossTraffic cross_traffic;           ///< Of `queue`.
  Transport transport = Transport::udp;
  Tcp tcp;

  /// Whether a message's delay depends on nothing but its own draw.
  [[nodiscard]] bool draws_each_delay() const {
    return correlation_time.ns == 0 && !record && queue.bytes_per_second == 0 &&
           transport != Transport::tcp;
  }
};

/// Resolves link laws; each rule's tables are compiled once.
class LinkTable {
 public:
  /// REQUIRES: `model` outlives this and its laws compile (the scenario reader has seen to that).
  explicit LinkTable(const Model& model);
  [[nodiscard]] LinkLaw law(NodeId from, NodeId to) const;
  /// Whether the record behind some link tells of stalls.
  [[nodiscard]] bool has_recorded_stalls() const;

 private:
  struct CompiledRule {
    std::optional<random::Sampler> delay;
    std::optional<OrderedRecord> record;
    std::optional<BurstLaw> bursts;
    CrossTraffic cross_traffic;
  };
  static CompiledRule compile_rule(const LinkRule& rule);
  static void apply(const LinkRule& rule, const CompiledRule& compiled, LinkLaw& law);
  void apply_zones(NodeId from, NodeId to, LinkLaw& law) const;

  const Model* model_;
  CompiledRule default_;
  random::Sampler jitter_;  // between zones
  std::vector<CompiledRule> rules_;
  /// A rule names a node, at one end or at both.
  struct Mention {
    std::uint32_t rule = 0;
    bool as_from = false, as_to = false;
  };
  std::vector<std::vector<Mention>> mentions_;  // per node, in the order of the rules
};

enum class Fate : std::uint8_t { delivered, lost, cut, held };

/// What became of one message.
struct Passage {
  Fate fate = Fate::delivered;
  SimInstant arrival{};
  std::optional<SimInstant> duplicate;  ///< When the second copy arrives, if there is one.
  /// Why it is late though nothing is lost. `held`: by a hold-up of the link. tcp: what the
  /// connection met, if the message or one that it waits for had to be sent again.
  Fate held_up_by = Fate::delivered;
  /// tcp: how long after the message its sender sent the packet that brought it.
  Duration waited{};
};

/// How messages are lost for a while.
struct Losing {
  double probability = 0;
  SimInstant until = SimInstant::never();
};

/// Messages in a row of which none is late, and never too many in a row are lost.
struct Uneventful {
  std::int64_t messages = 0;
  std::int64_t lost = 0;
  std::int64_t lost_at_end = 0;  ///< In a row, with those before the first if all are lost.
};

/// What the arrivals of a run do not tell. Messages count from 0 in the run, and ascend.
struct Incidents {
  struct Copy {
    std::size_t message = 0;
    SimInstant arrival{};
  };
  std::vector<Copy> copies;       ///< Passage::duplicate.
  std::vector<std::size_t> late;  ///< They arrive, but Passage::held_up_by is `lost`.
  std::vector<Duration> waited;   ///< Passage::waited of each of the late ones.
};

class LinkSteering;
struct ReturnPath;
struct Transmission;

/// What strikes a link from outside.
struct Conditions {
  Timeline partitions;
  std::vector<RouteShift> shifts;
  std::vector<Backlog> backlogs;
  Timeline hold_ups;
  LinkSteering* steering = nullptr;  ///< Null in an ordinary run; else it outlives the link.
  /// tcp: the way of the acknowledgements. Null: they take as long as messages, and all arrive.
  std::shared_ptr<ReturnPath> return_path = {};
};

/// The queue of the links whose law names `law.queue.shared`, for all of them: its stream is
/// "shared/NAME/queue/cross". REQUIRES: the law has such a queue.
std::shared_ptr<Bottleneck> shared_queue(const LinkLaw& law, const random::StreamFactory& streams,
                                         SimInstant begin);

/// One direction of one pair, alive. Messages must be offered in send order.
class Link {
 public:
  /// `name` is "link/FROM/TO" with node names; its streams hang below it. A link whose queue is
  /// shared takes `queue`, one for all of them; without one it makes its own.
  Link(LinkLaw law, const random::StreamFactory& streams, const std::string& name,
       Conditions conditions, SimInstant begin, std::shared_ptr<Bottleneck> queue = nullptr);
  ~Link();
  Link(Link&& other) noexcept;
  Link& operator=(Link&& other) noexcept;

  /// Sends message `index` of `bytes` (headers included) at `t`. Arrival is at least 1 ns later.
  Passage transmit(SimInstant t, std::uint64_t index, std::int64_t bytes);

  /// When the link is next cut, held up, or steered one message at a time: `t` if it is, never() if
  /// it will never be. A connection stays interrupted while messages wait for one that was cut off
  /// or held up. REQUIRES: `t` never goes back.
  [[nodiscard]] SimInstant next_interruption(SimInstant t);
  /// transmit() of messages `first`, `first` + 1 ... sent at `sent`: when each arrives, or never()
  /// if it is lost. It tells nothing of copies. REQUIRES: the last is sent before
  /// next_interruption().
  void transmit_run(std::span<const SimInstant> sent, std::uint64_t first, std::int64_t bytes,
                    std::span<SimInstant> arrival);
  /// The same for links with duplicates or tcp, which have more to tell. It replaces `incidents`.
  void transmit_run(std::span<const SimInstant> sent, std::uint64_t first, std::int64_t bytes,
                    std::span<SimInstant> arrival, Incidents& incidents);

  // A simulation may search the draws for the messages that matter. REQUIRES: the law
  // draws_each_delay() and has no duplicates, no route or backlog adds to it, and all are sent
  // before next_interruption() and before the last losing() ends.

  /// How messages are lost from `t` on. REQUIRES: `t` never goes back.
  [[nodiscard]] Losing losing(SimInstant t);
  /// Of the n messages from `first` on, those before the first whose delay is `late`, or that is
  /// the `in_a_row`-th loss in a row. `lost_before` were lost just before the first. REQUIRES:
  /// lost_before < in_a_row <= kMostInARow.
  [[nodiscard]] Uneventful uneventful(std::uint64_t first, std::int64_t n, const random::Tail& late,
                                      std::int64_t in_a_row, std::int64_t lost_before) const;
  static constexpr std::int64_t kMostInARow = 64;
  /// transmit_run() for messages that keep their order anyway. It changes nothing.
  void preview_run(std::span<const SimInstant> sent, std::uint64_t first,
                   std::span<SimInstant> arrival);

 private:
  struct Extras;  // whatever a plain link does without
  class Part;     // some messages of a run

  [[nodiscard]] static Duration on_way(Duration delay, Duration extra) {
    return {std::max<std::int64_t>(1, delay.ns + extra.ns)};
  }
  [[nodiscard]] bool loses(SimInstant t, std::uint64_t index);
  [[nodiscard]] SimInstant arrival_after(SimInstant t, std::uint64_t bits, Duration extra);
  // What a message meets at its send instant.
  [[nodiscard]] Fate met(SimInstant t, std::uint64_t index);
  // The transmission at `t`; nothing unless it is steered.
  [[nodiscard]] std::optional<Transmission> steered(SimInstant t);
  Passage transmit_specially(SimInstant t, std::uint64_t index, std::int64_t bytes);

  struct Chance {
    std::uint64_t threshold = 0;
    bool always = false;
    [[nodiscard]] bool hits(std::uint64_t bits) const { return always || bits < threshold; }
  };
  static Chance chance(double probability);
  [[nodiscard]] const Chance& loss_now() const {
    return bursts_ && bursts_->state.is_bad() ? bursts_->loss : loss_good_;
  }

  // What every message reads comes first, close together.
  random::Sampler delay_;
  std::unique_ptr<Extras> extras_;
  Duration shift_{};
  Chance loss_good_;
  // What few links have, for there may be millions of links.
  struct Bursts {
    BurstState state;
    Chance loss;  // while they last
  };
  struct Copies {
    Chance chance;
    random::Stream draws, delay_draws;
  };
  std::unique_ptr<Bursts> bursts_;
  std::unique_ptr<Copies> copies_;
  bool fifo_ = false;
  bool may_lose_ = false;
  random::Stream loss_draws_, delay_draws_;
  TimelineView partitions_;
  SimInstant last_arrival_ = SimInstant::before_all();
};

// Once per message: here so that the caller can take them in.

inline bool Link::loses(SimInstant t, std::uint64_t index) {
  if (!may_lose_) return false;
  const Chance& now = bursts_ && bursts_->state.bad_at(t) ? bursts_->loss : loss_good_;
  return now.hits(loss_draws_.bits(index));
}

inline SimInstant Link::arrival_after(SimInstant t, std::uint64_t bits, Duration extra) {
  SimInstant arrival = t + on_way({delay_(bits)}, extra);
  if (fifo_) {
    arrival = std::max(arrival, last_arrival_);
    last_arrival_ = arrival;
  }
  return arrival;
}

inline Fate Link::met(SimInstant t, std::uint64_t index) {
  if (partitions_.covers(t)) return Fate::cut;
  return loses(t, index) ? Fate::lost : Fate::delivered;
}

inline Passage Link::transmit(SimInstant t, std::uint64_t index, std::int64_t bytes) {
  // One object on all ways out: one that is copied after it was written in parts stalls the
  // processor.
  Passage passage;
  if (extras_) [[unlikely]] {
    passage = transmit_specially(t, index, bytes);
    return passage;
  }
  passage.fate = met(t, index);
  if (passage.fate != Fate::delivered) return passage;
  passage.arrival = arrival_after(t, delay_draws_.bits(index), shift_);
  if (copies_ && copies_->chance.hits(copies_->draws.bits(index))) {
    passage.duplicate = arrival_after(t, copies_->delay_draws.bits(index), shift_);
  }
  return passage;
}

}  // namespace flatline::world
