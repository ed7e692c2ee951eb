#pragma once
// What a plain link does without: delays that hang together, a queue, extra delays, retransmission.

#include <algorithm>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "flatline/world/link.hpp"
#include "flatline/world/steering.hpp"
#include "world/correlated_draws.hpp"

namespace flatline::world {

/// A two-state process that can be asked about the times ahead without moving on.
class StatesAhead {
 public:
  struct Sojourn {
    SimInstant until;
    bool bad;
  };
  explicit StatesAhead(BurstState state) : state_(std::move(state)) {}
  [[nodiscard]] Sojourn at(SimInstant t);
  void forget_before(SimInstant t);

 private:
  BurstState state_;
  std::deque<Sojourn> known_;
};

/// A connection: what waits for what.
struct Connection {
  Tcp law;
  random::Stream retries;
  std::optional<StatesAhead> states;  // bursty loss
  SimInstant last_arrival = SimInstant::before_all();
  Fate held_up_by = Fate::delivered;  // what held up the last to arrive
  // Messages sent before this wait for one that is never acknowledged, and are lost with it, by
  // what its first transmission met.
  SimInstant reset = SimInstant::before_all();
  Fate reset_by = Fate::lost;

  /// When a message is handed over that comes at `arrival`; its first transmission met `first`.
  SimInstant line_up(SimInstant arrival, Fate first) {
    const bool waits = arrival < last_arrival;
    if (first != Fate::delivered || !waits) held_up_by = first;
    last_arrival = std::max(arrival, last_arrival);
    return last_arrival;
  }
  /// Whether a message that is sent at `t` or later may still suffer from a cut or a hold-up.
  [[nodiscard]] bool is_interrupted(SimInstant t) const {
    return (t < reset && reset_by != Fate::lost) ||
           (t < last_arrival && (held_up_by == Fate::cut || held_up_by == Fate::held));
  }
};

struct Link::Extras {
  std::unique_ptr<CorrelatedDraws> correlated;
  std::unique_ptr<RecordReader> recorded;
  std::shared_ptr<Bottleneck> queue;
  struct Detours {
    std::vector<RouteShift> shifts;
    std::vector<Backlog> backlogs;
    /// The extra delay stays as it is at `t` up to this. REQUIRES: it was last asked for at `t`.
    [[nodiscard]] SimInstant steady_until(SimInstant t) const;
  };
  std::unique_ptr<Detours> detours;  // null: none
  std::unique_ptr<Connection> connection;
  TimelineView hold_ups;
  LinkSteering* steering = nullptr;

  /// Other than the queue's.
  [[nodiscard]] Duration extra_delay(SimInstant t);
};

}  // namespace flatline::world
