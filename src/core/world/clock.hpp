#pragma once
// A node's clocks. The monotonic one runs from the same zero as true time, at a rate that is wrong
// by a constant and may wander; the wall clock shows the same and is set now and then. Results are
// exact integers, so that every machine reads the same. A clock is a pure function of the scenario
// and the seed: who asks about different times has a copy of its own.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/random/stream.hpp"
#include "flatline/world/model.hpp"
#include "flatline/world/timeline.hpp"
#include "world/pace.hpp"
#include "world/summits.hpp"

namespace flatline::world {

/// Which clock is read.
enum class Face : std::uint8_t { monotonic, wall };

/// What the rules say of one node.
struct ClockLaw {
  double drift_ppm = 0;
  double drift_spread_ppm = 0;
  double wander_ppm = 0;
  Duration granularity{};
};

/// The laws of the nodes' clocks: per key the last rule that names the node. Empty without rules.
std::vector<ClockLaw> clock_laws(const Model& model);

class Clock {
 public:
  /// How long the rate of a wandering clock stays as it is.
  static constexpr Duration kWanderStep = seconds(10);

  /// Shows true time.
  Clock() = default;
  /// From `begin` on. `name` is the node's; its draws are "clock/NAME/drift" and
  /// "clock/NAME/wander". `steps` are the instants at which the wall clock is set, each an interval
  /// that begins there and whose `by` says how far. Beyond `end` it is neither set nor
  /// does it wander. REQUIRES: `begin` is not after 0; at begin both
  /// clocks show it.
  Clock(const ClockLaw& law, const random::StreamFactory& streams, const std::string& name,
        Timeline steps, SimInstant begin, SimInstant end = SimInstant::never());

  /// Whether it shows true time, always, and its timers fire on time.
  [[nodiscard]] bool perfect() const { return perfect_; }

  /// What it shows at `t`. Never goes back: of the wall clock's steps only those forwards are in
  /// it. REQUIRES: not before what forget_before() named.
  [[nodiscard]] LocalInstant at(SimInstant t, Face face) {
    if (perfect_) return {t.ns};
    const Present& now = present(t);
    const auto shown = static_cast<std::int64_t>(now.shown((t - now.from).ns).whole);
    return {now.monotonic + shown + (face == Face::wall ? now.forward : 0)};
  }

  /// When a timer that was set at `since` for `reading` fires: the first instant from `since` on at
  /// which the clock shows `reading` or later, in whole multiples of the granularity. A wall clock
  /// that is set back after `since` shows it later by as much. never() for LocalInstant::never().
  /// REQUIRES: as at().
  [[nodiscard]] SimInstant when(LocalInstant reading, Face face, SimInstant since) {
    if (perfect_) return std::max(since, SimInstant{reading.ns});
    // Nothing lasts that long.
    if (reading.ns > kLongestTime.ns) return SimInstant::never();
    const std::int64_t wanted = granularity_ > 0 ? rounded_up(reading.ns) : reading.ns;
    if (is_set_ && face == Face::wall) return wall_reaches(wanted, since);
    return std::max(since, reaches(wanted));
  }
  /// When a timer of the monotonic clock fires that was set in time, the clock shows at most this
  /// much more than it was set for.
  [[nodiscard]] Duration overshoot() const {
    return {perfect_ ? 0 : std::max<std::int64_t>(granularity_, 1)};
  }

  /// When the wall clock was first set in (from, to], if it was. REQUIRES: as at().
  [[nodiscard]] std::optional<SimInstant> step_in(SimInstant from, SimInstant to);

  /// Drops what it knows of earlier times.
  void forget_before(SimInstant t) {
    if (t >= first_until_ && !perfect_) drop_before(t);
  }

 private:
  // From `from` on, up to the next: shows `monotonic` + (t - from) (1 + rate), rate in 1e-15. The
  // wall clock is `forward` ahead of that, and has been set back by `back` in all.
  struct Piece {
    SimInstant from{};
    std::int64_t monotonic = 0, fraction = 0;  // and 1e-15 ns
    std::int64_t rate = 0;
    std::int64_t forward = 0, back = 0;
    SimInstant next_step = SimInstant::never();  // the first that is not in these sums

    [[nodiscard]] Pace shown() const;  // time since `from` -> reading above `monotonic`
    [[nodiscard]] Pace wait() const;   // the other way: the least time, for a reading above it
  };
  // Questions follow each other closely, so the clock keeps the two pieces that it used last.
  // The piece that holds the instants [from, until).
  struct Present {
    SimInstant from{}, until{}, next_step{};
    std::int64_t monotonic = 0, forward = 0;
    Pace shown;
    std::size_t piece = 0;
  };
  // The piece in which the monotonic clock reaches the readings (above, top].
  struct Target {
    std::int64_t above = 0, top = 0;
    SimInstant from{};
    Pace wait;
    std::size_t piece = 0;
  };

  const Present& present(SimInstant t) {
    if (t < present_.from || t >= present_.until) [[unlikely]]
      find_present(t);
    return present_;
  }
  // When the monotonic clock first shows so much, but not before the first piece that is known.
  SimInstant reaches(std::int64_t reading) {
    if (reading <= target_.above || reading > target_.top) [[unlikely]] {
      if (!find_target(reading)) return pieces_[first_].from;
    }
    return target_.from +
           Duration{static_cast<std::int64_t>(target_.wait(reading - target_.above).whole)};
  }
  [[nodiscard]] std::int64_t rounded_up(std::int64_t reading) const {
    const std::int64_t over = reading % granularity_;
    return reading - over + (over > 0 ? granularity_ : 0);
  }
  void find_present(SimInstant t);
  bool find_target(std::int64_t reading);
  SimInstant wall_reaches(std::int64_t reading, SimInstant since);
  SimInstant across_steps(std::int64_t reading, SimInstant since);
  void drop_before(SimInstant t);
  template <typename Begun>
  std::size_t last_piece(std::size_t near, Begun begun);
  [[nodiscard]] SimInstant until(std::size_t i) const;
  void await_step(Piece& piece);
  bool extend();

  bool perfect_ = true;
  bool is_set_ = false;  // the wall clock has steps
  std::int64_t granularity_ = 0;
  SimInstant first_until_ = SimInstant::never();  // the end of the first piece
  Present present_;
  Target target_;
  double wander_ = 0;  // deviation of a change of the rate, 1e-15
  random::Stream wander_draws_;
  std::uint64_t wander_index_ = 0;
  SimInstant next_wander_ = SimInstant::never();
  Timeline steps_;
  Duration next_step_by_{};
  SimInstant end_ = SimInstant::never();
  std::vector<Piece> pieces_;
  std::size_t first_ = 0;  // the pieces before this one are forgotten
  // By piece from the first on, but for the last: the wall clock gets no further in it, steps back
  // included. Only if it is set.
  Summits tops_;
};

}  // namespace flatline::world
