#include "sim/verdicts/judge.hpp"

#include <algorithm>

namespace flatline::sim {
namespace {

Duration share_of(Duration whole, double share) {
  return {static_cast<std::int64_t>(static_cast<double>(whole.ns) * share)};
}

}  // namespace

Verdicts Verdicts::clone() const {
  Verdicts copy;
  for (const auto& family : families) copy.families.push_back(family->clone());
  copy.rows = rows;
  copy.curves = curves;
  copy.earliest_due = earliest_due;
  copy.observed_at = observed_at;
  return copy;
}

Judge::Judge(const Panel& panel, const Monitor& monitor, world::TimelineView& stalls,
             const world::Clock& clock, const std::string& monitored, JudgeScratch& room)
    : panel_(&panel),
      monitor_(&monitor),
      stalls_(&stalls),
      room_(&room),
      plain_clock_(clock.perfect()) {
  const bool draws = panel.needs_draws() && monitor.streams != nullptr;
  const bool guards = panel.has_guards() && monitor.stalls;
  if (plain_clock_ && !draws && !guards) return;
  own_ = std::make_unique<Own>();
  own_->clock = clock;
  own_->name = monitored + "/" + monitor.name;
  if (!guards) return;
  for (std::size_t row = 0; row < panel.rows().size(); ++row) {
    auto& guard = own_->guards.emplace_back();
    if (!panel.rows()[row].guard) continue;
    const CheckGrid looks =
        std::ranges::contains(monitor.rows_without_checks, row) ? CheckGrid{} : grid_of(row);
    guard.emplace(monitor.stalls(), *panel.rows()[row].guard, looks, monitor.last_stall);
  }
}

Verdicts Judge::fresh(SimInstant now, std::uint32_t incarnation) const {
  Verdicts verdicts;
  if (own_ && monitor_->streams != nullptr) {
    // A monitor that comes back draws anew.
    own_->draws = std::make_unique<random::NamedDraws>(
        *monitor_->streams, "detector/" + own_->name + "#" + std::to_string(incarnation));
  }
  verdicts.families = panel_->make_families(own_ ? own_->draws.get() : nullptr);
  for (const auto& [family, answers] : answers_)
    dynamic_cast<detect::GivenFamily&>(*verdicts.families[family]).listen_to(answers);
  verdicts.rows.reserve(panel_->rows().size());
  for (const Row& row : panel_->rows()) {
    Verdict& initial = verdicts.rows.emplace_back();
    if (!row.starts_suspect) continue;
    initial.output = Output::suspect;
    initial.since = now;
  }
  verdicts.curves.reserve(panel_->curves().size());
  for (const Curve& curve : panel_->curves()) verdicts.curves.push_back({curve.rows.size(), {}});
  return verdicts;
}

Verdicts Judge::after_outage(SimInstant recovery, bool asks) const {
  Verdicts verdicts;
  verdicts.rows.resize(panel_->rows().size());
  for (const Curve& curve : panel_->curves()) verdicts.curves.push_back({curve.rows.size(), {}});
  for (std::size_t row = 0; row < verdicts.rows.size(); ++row) {
    if (panel_->rows()[row].starts_suspect) verdicts.rows[row] = {{}, recovery, Output::suspect};
  }
  if (!asks || panel_->needs_draws() || !answers_.empty()) return verdicts;
  // The wait is that after an answer at the instant of the recovery.
  verdicts.families = panel_->make_families(nullptr);
  const LocalInstant stamp{recovery.ns};
  observe(verdicts, recovery, {detect::ObservationKind::heartbeat, {}, {}, stamp, true},
          [](auto&&...) {});
  return verdicts;
}

bool Judge::regains_trust(std::uint32_t row, Verdict& verdict, SimInstant at,
                          SimInstant now) const {
  if (verdict.output == Output::unknown) return true;  // There was no trust to lose.
  const std::int64_t needed = panel_->rows()[row].trust_after;
  // A silence after the last one begins the count anew.
  if (verdict.due < now) verdict.in_a_row = 0;
  verdict.due = at;
  if (++verdict.in_a_row < needed) return false;
  verdict.in_a_row = 0;
  return true;
}

void Judge::report_check(Verdicts& verdicts, SimInstant now,
                         const detect::Observation& check) const {
  for (std::size_t f = 0; f < verdicts.families.size(); ++f) {
    if (panel_->counts_checks(f)) verdicts.families[f]->observe(shown(f, now), check);
  }
  const detect::Line* const lines = read_lines(verdicts);
  for (std::size_t c = 0; c < verdicts.curves.size(); ++c) {
    const Curve& curve = panel_->curves()[c];
    const std::uint32_t row = curve.rows.front();
    // A report is no heartbeat, so it wins no trust back.
    if (!panel_->counts_checks(panel_->rows()[row].family) ||
        (curve.slow_to_trust && verdicts.rows[row].output != Output::trust))
      continue;
    SimInstant earliest = SimInstant::never();
    judge_curve(
        verdicts, c, lines[curve.line], now, [](auto&&...) {}, earliest);
  }
  find_earliest(verdicts);
}

bool Judge::keeps_deadline(Verdicts& verdicts, std::size_t c, const detect::Line& line,
                           SimInstant& earliest) const {
  const std::uint32_t row = panel_->curves()[c].rows.front();
  Verdict& dead = verdicts.rows[row];
  if (verdicts.rows[row - 1].output != Output::suspect || dead.output == Output::unknown)
    return false;
  if (verdicts.curves[c].from == 0) dead.due = due_of(verdicts, c, 0);
  verdicts.curves[c] = {1, line};
  if (dead.output == Output::trust) earliest = std::min(earliest, dead.due);
  return true;
}

CheckGrid Judge::grid_of(std::size_t row) const {
  const Duration every = panel_->rows()[row].check_every;
  if (every.ns == 0) return {};
  const double slip = every < kLongestTime / CheckGrid::kLooksInStep ? monitor_->slip : 0;
  return {every, monitor_->check_phases[row], share_of(every, slip)};
}

// A check that falls due in a stall looks on waking, and finds every deadline of that stall. Such a
// deadline stays as it is, because defer() moves it to the stall's end.
SimInstant Judge::look_from(std::size_t row, SimInstant at) const {
  if (at == SimInstant::never() || at == SimInstant::before_all()) return at;
  const Duration every = panel_->rows()[row].check_every;
  const auto& steered = monitor_->steered_waits;
  const SimInstant next = steered ? at + share_of(every, steered(at)) : grid_of(row).from(at);
  const SimInstant stall = next_stall(at);
  if (stall > at || next <= awake_from(at)) return next;
  return (steered ? next - every : grid_of(row).upto(at)) >= stall ? at : next;
}

// From one heartbeat to the next the phase moves on by the golden ratio, which spreads phases
// evenly. Each block of heartbeats starts at a random phase, so monitors are independent.
SimInstant Judge::at_any_phase(const Curve& curve, const detect::Line& line,
                               SimInstant since) const {
  constexpr std::uint64_t kGolden = 0x9e3779b97f4a7c15, kBlock = 32;
  const SimInstant due = unchecked_due(curve, line, 0, since);
  if (due == SimInstant::never() || due == SimInstant::before_all()) return due;
  // A trace may state no interval. Each deadline then has a random phase.
  const auto beat =
      static_cast<std::uint64_t>(due.ns / std::max<std::int64_t>(1, panel_->interval().ns));
  const auto own = static_cast<std::uint64_t>(monitor_->check_phases[curve.rows.front()].ns);
  const std::uint64_t bits = random::rehash(random::rehash(own) + beat / kBlock) + beat * kGolden;
  const Duration wait{static_cast<std::int64_t>(
      uniform_below(bits, static_cast<std::uint64_t>(curve.check_every.ns)))};
  return due + wait;
}

void Judge::settle_all(Verdicts& verdicts, SimInstant now) const {
  room_->changed.clear();
  SimInstant earliest = SimInstant::never();
  for (std::size_t c = 0; c < verdicts.curves.size(); ++c) settle_rows(verdicts, c, now, earliest);
  verdicts.earliest_due = earliest;
}

void Judge::settle_rows(Verdicts& verdicts, std::size_t c, SimInstant now,
                        SimInstant& earliest) const {
  const Curve& curve = panel_->curves()[c];
  std::size_t& from = verdicts.curves[c].from;
  // Those that are due by now are looked at one by one from here on.
  while (from < curve.rows.size() && due_of(verdicts, c, from) < now) {
    verdicts.rows[curve.rows[from]].due = due_of(verdicts, c, from);
    ++from;
  }
  for (std::size_t k = 0; k < from; ++k) {
    Verdict& verdict = verdicts.rows[curve.rows[k]];
    if (verdict.output != Output::trust) continue;
    if (verdict.due < now) {
      const SimInstant at = defer(curve.rows[k], verdict.due);
      if (at < now) {
        verdict.output = Output::suspect;
        verdict.since = at;
        room_->changed.push_back(curve.rows[k]);
        continue;
      }
    }
    earliest = std::min(earliest, verdict.due);
  }
  if (from < curve.rows.size()) earliest = std::min(earliest, due_of(verdicts, c, from));
}

void Judge::settle_tied_rows(Verdicts& verdicts, std::size_t c, SimInstant now) const {
  const Curve& curve = panel_->curves()[c];
  // A deadline that a heartbeat of this instant has set cannot have passed before it.
  if (curve.tie.ns == 0 || verdicts.observed_at >= now) return;
  std::size_t& from = verdicts.curves[c].from;
  for (; from < curve.rows.size() && due_of(verdicts, c, from) == now; ++from)
    verdicts.rows[curve.rows[from]].due = now;
  const SimInstant since = now - curve.tie;
  for (std::size_t k = 0; k < from; ++k) {
    Verdict& verdict = verdicts.rows[curve.rows[k]];
    // A monitor that has just woken reads the heartbeat first, whatever the jitter.
    if (verdict.output != Output::trust || verdict.due != now ||
        defer(curve.rows[k], since) != since)
      continue;
    verdict.output = Output::suspect;
    verdict.since = since;
    room_->changed.push_back(curve.rows[k]);
  }
}

void Judge::find_earliest(Verdicts& verdicts) const {
  SimInstant earliest = SimInstant::never();
  for (std::size_t c = 0; c < verdicts.curves.size(); ++c) {
    const Curve& curve = panel_->curves()[c];
    const std::size_t from = verdicts.curves[c].from;
    for (std::size_t k = 0; k < from; ++k) {
      const Verdict& verdict = verdicts.rows[curve.rows[k]];
      if (verdict.output == Output::trust) earliest = std::min(earliest, verdict.due);
    }
    if (from < curve.rows.size()) earliest = std::min(earliest, due_of(verdicts, c, from));
  }
  verdicts.earliest_due = earliest;
}

void Judge::forget_guards_before(SimInstant t) const {
  if (!own_) return;
  for (std::optional<GuardedStalls>& guard : own_->guards) {
    if (guard) guard->forget_before(t);
  }
}

}  // namespace flatline::sim
