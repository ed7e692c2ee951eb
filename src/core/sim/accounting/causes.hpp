#pragma once
// Why a monitor began to suspect a node that was up: what touched the heartbeats that it had not
// seen.

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "flatline/qos/cause.hpp"
#include "flatline/world/timeline.hpp"
#include "sim/accounting/pair_log.hpp"
#include "sim/verdicts/judge.hpp"

namespace flatline::sim {

/// When a monitor last heard something of a node.
struct Heard {
  SimInstant sent = SimInstant::before_all();      ///< When the newest heartbeat seen was sent.
  SimInstant taken_in = SimInstant::before_all();  ///< When the last one was read.
};

/// When the two nodes of a pair are overloaded.
class Overloads {
 public:
  Overloads(world::TimelineView monitored, world::TimelineView monitor)
      : both_{std::move(monitored), std::move(monitor)} {}
  /// Whether one of them was at a moment of [from, to].
  [[nodiscard]] bool any(SimInstant from, SimInstant to) {
    return !both_[0].free_of(from, to) || !both_[1].free_of(from, to);
  }
  void forget_before(SimInstant t) {
    for (world::TimelineView& node : both_) node.forget_before(t);
  }

 private:
  std::array<world::TimelineView, 2> both_;
};

/// The cause of a suspicion of `row` that begins at `suspicion`. `since` is where overloads begin
/// to count.
inline qos::Cause cause_of(const PairLog& log, Overloads& overloads, const Judge& judge,
                           std::size_t row, const Heard& heard, SimInstant since,
                           SimInstant suspicion) {
  qos::Causes causes = log.causes(heard.sent, suspicion);
  causes.add(qos::Cause::overload, overloads.any(std::min(since, suspicion), suspicion));
  causes.add(qos::Cause::clock, judge.was_set(row, heard.taken_in, suspicion));
  // That stall is the slow start.
  causes.drop_beside(qos::Cause::sender_stall, qos::Cause::restart);
  const qos::Cause cause = causes.name();
  const Row& own = judge.panel().rows()[row];
  // A full window would have known the usual delays and losses.
  if ((cause == qos::Cause::delay || cause == qos::Cause::loss) &&
      log.was_emptied_within(own.nearly_empty, heard.sent))
    return qos::Cause::restart;
  const bool expects_too_soon = log.is_late() && own.keeps_schedule;
  return cause == qos::Cause::delay && expects_too_soon ? qos::Cause::sender_stall : cause;
}

}  // namespace flatline::sim
