// Runs of heartbeats. Nearly all of them come while every row trusts and change no verdict: here is
// found which do.

#include <algorithm>

#include "sim/judge.hpp"

namespace flatline::sim {
namespace {

// Whether no heartbeat of the run need be looked at by itself for this curve: a quick test that may
// say no where mark_curve finds none.
bool all_calm(const JudgeScratch& room, const Curve& curve, std::size_t n) {
  const auto shift = static_cast<std::uint64_t>(curve.shift[0]);
  const LocalInstant* const base = room.base[curve.line].data();
  const LocalInstant* const at = room.at.data();
  // Signs gathered by "or", without a branch. Unsigned, because never() + 1 wraps to a sign, too.
  std::uint64_t signs = static_cast<std::uint64_t>(base[0].ns) + 1;
  for (std::size_t t = 1; t <= n; ++t) {
    const auto now = static_cast<std::uint64_t>(at[t].ns);
    signs |= static_cast<std::uint64_t>(base[t - 1].ns) + shift - now;
    signs |= static_cast<std::uint64_t>(base[t].ns) + shift - 1 - now;
    signs |= static_cast<std::uint64_t>(base[t].ns) + 1;
  }
  return signs >> 63 == 0;
}

// A heartbeat must be looked at by itself if a row was due before it came, or does not trust after
// it, or has no deadline before or after it.
template <bool kSloped>
void mark_curve(JudgeScratch& room, const Curve& curve, std::size_t n) {
  const Deadlines<kSloped> first(room, curve, 0);
  const LocalInstant* const at = room.at.data();
  std::int64_t due = first[0];
  for (std::size_t t = 1; t <= n; ++t) {
    const std::int64_t now = at[t].ns, next = first[t];
    if (due < now || next <= now || std::max(due, next) == SimInstant::never().ns) room.step_at(t);
    due = next;
  }
}

// No row of the curve is due later in the run, whatever the heartbeat. Never if that is not easily
// said.
SimInstant latest_due(const JudgeScratch& room, const Curve& curve, std::size_t n) {
  const LocalInstant* const base = room.base[curve.line].data();
  const detect::Slope* const slope = room.slope[curve.line].data();
  if (curve.factor.back() < 0) return SimInstant::never();
  LocalInstant latest = base[0];
  detect::Slope steepest{slope[0].per_factor, UINT16_MAX};
  for (std::size_t t = 1; t <= n; ++t) {
    latest = std::max(latest, base[t]);
    steepest.per_factor = std::max(steepest.per_factor, slope[t].per_factor);
  }
  return {detect::deadline_on(latest, steepest, {curve.shift.back()}, curve.factor.back()).ns};
}

}  // namespace

JudgeScratch::JudgeScratch(const Panel& panel)
    : lines_now(panel.lines()),
      base(panel.lines()),
      slope(panel.lines()),
      sloped(panel.lines()),
      lines(panel.lines()) {
  // Every line has a setting on it, and every setting a row.
  for (const Curve& curve : panel.curves()) sloped[curve.line] = curve.sloped;
}

void JudgeScratch::make_room(std::size_t n) {
  if (sent.size() >= n + 1) return;
  sent.resize(n + 1);
  at.resize(n + 1);
  steps_.resize(n / 64 + 2);
  for (std::size_t l = 0; l < base.size(); ++l) {
    base[l].resize(n + 1);
    if (sloped[l]) slope[l].resize(n + 1);
    lines[l] = {base[l].data() + 1, sloped[l] ? slope[l].data() + 1 : nullptr};
  }
}

void JudgeScratch::clear_steps(std::size_t n) {
  std::fill_n(steps_.begin(), n / 64 + 1, std::uint64_t{0});
}

std::size_t JudgeScratch::next_step(std::size_t t, std::size_t n) const {
  std::uint64_t word = steps_[t / 64] & (~std::uint64_t{0} << (t % 64));
  for (std::size_t w = t / 64; w * 64 <= n; word = steps_[++w]) {
    if (word != 0) return std::min(n + 1, w * 64 + static_cast<std::size_t>(__builtin_ctzll(word)));
  }
  return n + 1;
}

void Judge::observe_run(Verdicts& verdicts, const Run& run, SimInstant newest_sent,
                        SimInstant taken_in, Incarnation incarnation) const {
  const std::size_t n = run.at.size();
  JudgeScratch& room = *room_;
  room.make_room(n);
  room.next_stall = stalls_->start_after(run.at.front());
  room.sent[0] = {newest_sent.ns};
  room.at[0] = {taken_in.ns};
  for (std::size_t i = 0; i < n; ++i) {
    room.sent[i + 1] = {run.sent[i].ns};
    room.at[i + 1] = {run.at[i].ns};
  }
  for (std::size_t c = 0; c < panel_->curves().size(); ++c) {
    const std::size_t line = panel_->curves()[c].line;
    room.base[line][0] = verdicts.curves[c].line.base;
    if (room.sloped[line]) room.slope[line][0] = verdicts.curves[c].line.slope;
  }
  const std::span<const LocalInstant> stamps =
      run.stamps.empty() ? std::span(room.sent).subspan(1, n) : run.stamps;
  const std::vector<std::size_t>& first_line = panel_->first_line();
  for (std::size_t f = 0; f < verdicts.families.size(); ++f) {
    verdicts.families[f]->observe_run(
        {shown_in_run(f, n), run.seq, stamps}, incarnation,
        {room.lines.data() + first_line[f], first_line[f + 1] - first_line[f]});
  }
}

void Judge::resume(Verdicts& verdicts, const Run& last, std::int64_t passed,
                   Incarnation incarnation) const {
  const detect::Observation first{
      detect::ObservationKind::heartbeat, incarnation, last.seq[0], {last.sent[0].ns}, true};
  for (const auto& family : verdicts.families) family->resume({last.at[0].ns}, first, passed);
  if (last.at.size() > 1) {
    observe_run(verdicts, {last.sent.subspan(1), last.at.subspan(1), last.seq.subspan(1)},
                last.sent[0], last.at[0], incarnation);
  }
  const detect::Line* const lines = read_lines(verdicts);
  for (std::size_t c = 0; c < verdicts.curves.size(); ++c)
    verdicts.curves[c].line = lines[panel_->curves()[c].line];
  verdicts.observed_at = last.at.back();
  find_earliest(verdicts);
}

void Judge::mark_steps(const Curve& curve, std::size_t n) const {
  JudgeScratch& room = *room_;
  if (curve.guarded) {
    // Holds lie beyond the stalls.
    for (std::size_t t = 1; t <= n; ++t) room.step_at(t);
    return;
  }
  if (!plain_clock_) return mark_steps_by_clock(curve, n);
  if (curve.sloped) {
    mark_curve<true>(room, curve, n);
  } else if (!all_calm(room, curve, n)) {
    mark_curve<false>(room, curve, n);
  }
  // What never comes, or is due when the monitor may be stalled, lies on no line.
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
