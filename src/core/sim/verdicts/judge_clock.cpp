// Runs of heartbeats at a monitor whose clock is wrong. The detectors compute their deadlines on
// that clock, so each deadline is converted to true time separately.

#include "sim/verdicts/judge.hpp"

namespace flatline::sim {

std::span<const LocalInstant> Judge::shown_in_run(std::size_t f, std::size_t n) const {
  JudgeScratch& room = *room_;
  if (plain_clock_) return {room.at.data() + 1, n};
  const std::vector<world::Face>& faces = panel_->family_clocks();
  if (f == 0 || faces[f] != faces[f - 1]) {
    room.shown.resize(n);
    for (std::size_t i = 0; i < n; ++i)
      room.shown[i] = own_->clock.at({room.at[i + 1].ns}, faces[f]);
  }
  return room.shown;
}

const SimInstant* Judge::dues_by_clock(const Curve& curve, std::size_t k, std::size_t first,
                                       std::size_t last) const {
  JudgeScratch& room = *room_;
  if (k == 0 && curve.check_every.ns == 0) return room.first_due.data();
  room.due.resize(room.first_due.size());
  for (std::size_t t = first; t < last; ++t)
    room.due[t] = due_of(curve, room.line(curve.line, t), k, {room.at[t].ns});
  return room.due.data();
}

// The rule of mark_steps(), in true time.
void Judge::mark_steps_by_clock(const Curve& curve, std::size_t n) const {
  JudgeScratch& room = *room_;
  room.first_due.resize(room.at.size());
  SimInstant* const first = room.first_due.data();
  const LocalInstant* const at = room.at.data();
  const auto find = [&](const auto deadlines) {
    for (std::size_t t = 0; t <= n; ++t) first[t] = fires({deadlines[t]}, curve.clock, {at[t].ns});
  };
  curve.sloped ? find(Deadlines<true>(room, curve, 0)) : find(Deadlines<false>(room, curve, 0));
  const SimInstant* const last = dues_by_clock(curve, curve.rows.size() - 1, 0, n);
  const SimInstant next_stall = room.next_stall;
  for (std::size_t t = 1; t <= n; ++t) {
    const SimInstant now{at[t].ns};
    if (first[t - 1] < now + curve.tie || first[t] <= now || first[t] == SimInstant::never() ||
        last[t - 1] >= next_stall)
      room.step_at(t);
  }
}

}  // namespace flatline::sim
