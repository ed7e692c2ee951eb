// Nearly all heartbeats of a run come while every row trusts, and change no verdict. This file
// finds the others. It may mark more heartbeats than needed, but it never misses one.

#include <algorithm>

#include "base/lanes.hpp"
#include "sim/verdicts/judge.hpp"

namespace flatline::sim {
namespace {

// The shortest and the longest time from a heartbeat to the deadline of row k.
detect::Range waits_of(const detect::LineBounds& bounds, const Curve& curve, std::size_t k) {
  const auto wait = [&](const detect::Line& line, const detect::Line& steep) {
    return Duration{detect::deadline_on(line.base, {steep.slope.per_factor, line.slope.fraction},
                                        {curve.shift[k]}, curve.factor[k])
                        .ns};
  };
  const bool rises = curve.factor[k] >= 0;
  return {wait(bounds.least, rises ? bounds.least : bounds.most),
          wait(bounds.most, rises ? bounds.most : bounds.least)};
}

// Whether detect::is_near() holds for all rows after each heartbeat of a run that ends at `last`.
bool are_near(const detect::LineBounds& bounds, const Curve& curve, LocalInstant last) {
  const auto is_near = [&](std::size_t k) {
    return detect::is_near({curve.shift[k]}, curve.factor[k]);
  };
  // Shifts and factors rise from row to row.
  return is_near(0) && is_near(curve.rows.size() - 1) && bounds.least.base.ns >= 0 &&
         detect::is_near(bounds.most.base, bounds.most.slope) &&
         detect::is_near({last.ns + bounds.most.base.ns}, {});
}

// Marks the heartbeats that come more than `wait` after the one before.
void mark_gaps(JudgeScratch& room, std::size_t n, Duration wait) {
  lanes::run([=, at = room.at.data(), steps = room.step_words()] {
    const auto to_spare = [=](std::size_t i) { return wait.ns - (at[i + 1].ns - at[i].ns); };
    for (std::size_t first = 0; first < n; first += 64) {
      steps[first / 64] |= n - first >= 64 ? lanes::signs_of(first, 64, to_spare)
                                           : lanes::signs_of(first, n - first, to_spare);
    }
  });
}

// A quick test that no heartbeat of the run needs a mark for this curve. It may return false
// although mark_each() would mark nothing.
bool all_calm(const JudgeScratch& room, const Curve& curve, std::size_t n) {
  const auto shift = static_cast<std::uint64_t>(curve.shift[0]);
  const auto in_time = shift - static_cast<std::uint64_t>(curve.tie.ns);
  const LocalInstant* const base = room.base[curve.line].data();
  const LocalInstant* const at = room.at.data();
  return base[0].ns >= 0 && base[0] != LocalInstant::never() &&
         !lanes::any_negative(n, [=](std::size_t t) {
           // Unsigned arithmetic lets never() + 1 wrap around, which sets the sign bit too.
           const auto now = static_cast<std::uint64_t>(at[t + 1].ns);
           const auto before = static_cast<std::uint64_t>(base[t].ns);
           const auto after = static_cast<std::uint64_t>(base[t + 1].ns);
           return static_cast<std::int64_t>((before + in_time - now) | (after + shift - 1 - now) |
                                            (after + 1));
         });
}

// Marks a heartbeat if it is late for a row, if a row does not trust after it, or if a row has
// no deadline before or after it.
template <bool kSloped>
void mark_each(JudgeScratch& room, const Curve& curve, std::size_t n) {
  const Deadlines<kSloped> first(room, curve, 0);
  const LocalInstant* const at = room.at.data();
  const std::int64_t tie = curve.tie.ns;
  std::int64_t due = first[0];
  for (std::size_t t = 1; t <= n; ++t) {
    const std::int64_t now = at[t].ns, next = first[t];
    if (due < now + tie || next <= now || std::max(due, next) == SimInstant::never().ns)
      room.step_at(t);
    due = next;
  }
}

// An upper bound on all deadlines of a sloped curve in the run; never() if no cheap bound exists.
SimInstant latest_due(const JudgeScratch& room, const Curve& curve, std::size_t n) {
  if (curve.factor.back() < 0) return SimInstant::never();
  const LocalInstant* const base = room.base[curve.line].data();
  const detect::Slope* const slope = room.slope[curve.line].data();
  LocalInstant latest = base[0];
  detect::Slope steepest{slope[0].per_factor, UINT16_MAX};
  for (std::size_t t = 1; t <= n; ++t) {
    latest = std::max(latest, base[t]);
    steepest.per_factor = std::max(steepest.per_factor, slope[t].per_factor);
  }
  return {detect::deadline_on(latest, steepest, {curve.shift.back()}, curve.factor.back()).ns};
}

}  // namespace

// Marks heartbeats from the bounds of a line alone. Returns false unless the bounds show that all
// rows trust after each heartbeat, with deadlines that are near and come before the monitor's next
// stall.
bool Judge::mark_by_bounds(const Curve& curve, std::size_t n) const {
  JudgeScratch& room = *room_;
  const detect::LineBounds& bounds = room.bounds[curve.line];
  if (!are_near(bounds, curve, room.at[n])) return false;
  const std::size_t last = curve.rows.size() - 1;
  const Duration least = waits_of(bounds, curve, 0).least,
                 most = waits_of(bounds, curve, last).most;
  if (least.ns <= 0 || most > kLongestTime ||
      SimInstant{room.at[n].ns} + most + curve.check_every >= room.next_stall)
    return false;
  if (room.longest_gap > least - curve.tie) mark_gaps(room, n, least - curve.tie);
  // The bounds do not cover the line from before the run.
  const detect::Line before = room.line(curve.line, 0);
  if (unchecked_due(curve, before, 0, {}).ns < room.at[1].ns + curve.tie.ns ||
      due_of(curve, before, last, {}) >= room.next_stall)
    room.step_at(1);
  return true;
}

bool Judge::mark_steps(const Curve& curve, std::size_t n) const {
  JudgeScratch& room = *room_;
  // A hold begins with a stall. Unless one is going on, a guard does nothing before the next.
  const auto is_held = [&](LocalInstant t) { return defer(curve.rows[0], {t.ns}).ns != t.ns; };
  const bool may_hold =
      curve.guarded && (!plain_clock_ || is_held(room.at[0]) || is_held(room.at[1]));
  if (!room.has_all(curve.line) && !may_hold && mark_by_bounds(curve, n)) return true;
  room.write_all(curve.line);
  if (may_hold) {
    for (std::size_t t = 1; t <= n; ++t) room.step_at(t);
  } else if (plain_clock_) {
    mark_by_lines(curve, n);
  } else {
    mark_steps_by_clock(curve, n);
  }
  return false;
}

void Judge::mark_by_lines(const Curve& curve, std::size_t n) const {
  JudgeScratch& room = *room_;
  if (curve.sloped) {
    mark_each<true>(room, curve, n);
  } else if (!all_calm(room, curve, n)) {
    mark_each<false>(room, curve, n);
  }
  // Also mark the heartbeats whose deadline is never() or may be moved by a stall of the monitor.
  // The line shows neither.
  const SimInstant next_stall = room.next_stall;
  if (next_stall == SimInstant::never() && !curve.sloped) return;
  const std::size_t last = curve.rows.size() - 1;
  if (!curve.sloped && curve.check_every.ns == 0) {
    const Deadlines<false> due(room, curve, last);
    for (std::size_t t = 1; t <= n; ++t) {
      if (due[t - 1] >= next_stall.ns) room.step_at(t);
    }
    return;
  }
  if (curve.check_every.ns == 0 && latest_due(room, curve, n) < next_stall) return;
  for (std::size_t t = 1; t <= n; ++t) {
    if (due_of(curve, room.line(curve.line, t - 1), last, {}) >= next_stall) room.step_at(t);
  }
}

}  // namespace flatline::sim
