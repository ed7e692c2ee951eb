#pragma once
// What a plain link does without: delays that hang together, a queue, extra delays, retransmission.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "flatline/world/link.hpp"
#include "world/asked_connections.hpp"
#include "world/correlated_draws.hpp"
#include "world/steering.hpp"

namespace flatline::world {

struct Link::Extras {
  std::unique_ptr<CorrelatedDraws> correlated;
  std::unique_ptr<RecordReader> recorded;
  std::shared_ptr<Bottleneck> queue;
  struct Detours {
    std::vector<RouteShift> shifts;
    // Each overload of a leader has one. Only the first `awake` can matter before `next_waking`.
    std::vector<Backlog> backlogs;
    std::size_t awake = 0;
    SimInstant next_waking = SimInstant::before_all();
    /// The extra delay stays as it is at `t` up to this. REQUIRES: it was last asked for at `t`.
    [[nodiscard]] SimInstant steady_until(SimInstant t) const;
  };
  std::unique_ptr<Detours> detours;              // null: none
  std::unique_ptr<OneWayConnection> connection;  // if there is one, it does all the work
  std::unique_ptr<AskedConnections> asked;       // the same
  TimelineView hold_ups;
  LinkSteering* steering = nullptr;

  /// Other than the queue's.
  [[nodiscard]] Duration extra_delay(SimInstant t);
};

}  // namespace flatline::world
