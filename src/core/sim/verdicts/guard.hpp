#pragma once
// When a monitor that distrusts itself after a pause turns against nobody: its stalls, and after
// the long ones a hold.

#include <deque>
#include <optional>

#include "flatline/base/time.hpp"
#include "flatline/detect/detector.hpp"
#include "flatline/world/timeline.hpp"

namespace flatline::sim {

/// The grid of a row's checks on a monitor: its looks lie at phase + k * every.
struct CheckGrid {
  Duration every{};  ///< 0: it looks all the time.
  Duration phase{};
  /// Each kLooksInStep-th look comes this much earlier, and moves the grid. So a long run meets all
  /// phases, no gap grows, and the looks are less than 1 % more.
  Duration slip{};
  static constexpr std::int64_t kLooksInStep = 64;

  /// The first look from `t` on. never() and before_all() lie on no grid, and stay as they are.
  [[nodiscard]] SimInstant from(SimInstant t) const;
  /// The last look up to `t`.
  [[nodiscard]] SimInstant upto(SimInstant t) const;
  /// The time from one slip to the next.
  [[nodiscard]] Duration in_step() const {
    return slip.ns == 0 ? every : every * kLooksInStep - slip;
  }
};

/// Walked forwards in time, like world::TimelineView.
class GuardedStalls {
 public:
  /// A hold that pauses renew again and again lasts as long as they do: for ever, if it reaches
  /// `last_stall`, from which on none begins.
  GuardedStalls(world::Timeline stalls, const detect::PauseGuard& guard, const CheckGrid& checks,
                SimInstant last_stall);

  /// When a verdict that is due at `t` is spoken: `t`, on waking, or at the first look after the
  /// hold.
  [[nodiscard]] SimInstant defer(SimInstant t);
  /// Drops what ended at or before `t`.
  void forget_before(SimInstant t);

 private:
  struct Quiet {
    SimInstant start{}, end{};
  };
  void extend();
  std::optional<Quiet> next_stall();

  world::Timeline stalls_;
  detect::PauseGuard guard_;
  CheckGrid checks_;
  SimInstant last_stall_;
  SimInstant last_wake_ = SimInstant::before_all();
  std::optional<Quiet> next_;  // has not been joined to those before yet
  std::deque<Quiet> ahead_;    // disjoint; the last is [never, never) when there are no more
};

}  // namespace flatline::sim
