#pragma once
// The verdicts of all rows over one pair, as a state machine: observations in, changes of verdict
// and deadlines out. No truth here. A verdict is found lazily, at the next thing that happens, from
// the deadline that was in force; since detectors do not act on the world, that is exact.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "detect/given_family.hpp"
#include "flatline/base/time.hpp"
#include "flatline/detect/detector.hpp"
#include "flatline/qos/cause.hpp"
#include "flatline/random/stream.hpp"
#include "flatline/world/timeline.hpp"
#include "sim/verdicts/guard.hpp"
#include "sim/verdicts/judge_scratch.hpp"
#include "sim/verdicts/panel.hpp"
#include "world/clock.hpp"

namespace flatline::sim {

enum class Output : std::uint8_t { unknown, trust, suspect };

/// What one row says of one pair.
struct Verdict {
  SimInstant due = SimInstant::never();  ///< When trust turns into suspicion if nothing more comes.
  SimInstant since{};                    ///< When the current suspicion began.
  Output output = Output::unknown;
  // Of mistakes.hpp: the current suspicion is a mistake that is counted, and why it began.
  bool mistake = false;
  qos::Cause cause{};
  std::uint32_t in_a_row = 0;  ///< Good heartbeats in a row while it does not trust yet.
};

/// What a curve's rows have in common: from number `from` on all trust and are due where the line
/// says; their Verdict::due is not kept. The rows before it are looked at one by one.
struct CurveVerdict {
  std::size_t from = 0;  ///< Equal to the number of rows if none does.
  detect::Line line;
};

/// All verdicts over one pair. It can be copied to ask "what if nothing more had been sent?".
struct Verdicts {
  std::vector<std::unique_ptr<detect::Family>> families;
  std::vector<Verdict> rows;
  std::vector<CurveVerdict> curves;
  SimInstant earliest_due = SimInstant::never();
  SimInstant observed_at = SimInstant::before_all();  ///< When the lines came to lie where they do.

  [[nodiscard]] Verdicts clone() const;
};

/// What a monitor is to those who judge by its clock: one for all nodes that it watches.
struct Monitor {
  std::string name;
  std::vector<Duration> check_phases;  ///< By row: where the grid of its checks lies. Or empty.
  bool timers_first = false;  ///< On waking, before the heartbeats that have come are read.
  std::function<world::Timeline()> stalls = {};  ///< From the beginning; for guards.
  SimInstant last_stall = SimInstant::never();   ///< None begins from then on.
  /// Where detectors that draw at random take their draws from. Without it they draw the same
  /// always.
  const random::StreamFactory* streams = nullptr;
  double slip = 0;  ///< CheckGrid::slip, as a share of the time between two checks.
  /// If set, it gives the wait of a deadline for the next check, as the same share.
  std::function<double(SimInstant)> steered_waits = {};
  /// The guards of these rows look all the time, also if checks stand for the ticks of a detector.
  std::vector<std::size_t> rows_without_checks = {};
};

/// Judges one pair.
class Judge {
 public:
  /// A verdict that falls into one of the monitor's `stalls` waits for its end. REQUIRES: all but
  /// the clock and the name outlive this.
  Judge(const Panel& panel, const Monitor& monitor, world::TimelineView& stalls,
        const world::Clock& clock, const std::string& monitored, JudgeScratch& room);

  /// Gives a family its answers, in all verdicts that fresh() makes. REQUIRES: it is a program's.
  void listen_to(std::size_t family, std::shared_ptr<detect::Answers> answers) {
    answers_.emplace_back(family, std::move(answers));
  }

  /// Verdicts before the first heartbeat, for the monitor's `incarnation`-th process.
  [[nodiscard]] Verdicts fresh(SimInstant now, std::uint32_t incarnation) const;

  /// The verdicts on a dead node of a monitor that recovers at `recovery`. It knows nothing of
  /// the node, unless it `asks`: its checks then fail from that instant on.
  [[nodiscard]] Verdicts after_outage(SimInstant recovery, bool asks) const;

  /// Turns trust into suspicion wherever that happened before `now`; calls changed(row, verdict)
  /// for each.
  template <typename Changed>
  void settle(Verdicts& verdicts, SimInstant now, Changed&& changed) const {
    if (verdicts.earliest_due >= now) return;
    settle_all(verdicts, now);
    for (const std::size_t row : room_->changed) changed(row, verdicts.rows[row]);
  }

  /// A heartbeat comes at `now`, and is late for the rows that are due at that very instant
  /// (Curve::tie). Their suspicion begins just before it, and no deadline moves. Calls changed(row,
  /// verdict) for each. REQUIRES: settle() has been called for `now`, and observe() follows.
  template <typename Changed>
  void settle_ties(Verdicts& verdicts, SimInstant now, Changed&& changed) const {
    if (verdicts.earliest_due > now) [[likely]]
      return;
    for (std::size_t c = 0; c < verdicts.curves.size(); ++c)
      settle_curve_ties(verdicts, c, now, changed);
  }

  /// Feeds an observation to the detectors and judges by their deadlines. settle() must have been
  /// called for `now`. Calls turning(row, verdict, next) for each row that turns to trust, or from
  /// unknown to suspect, before its verdict changes.
  template <typename Turning>
  void observe(Verdicts& verdicts, SimInstant now, const detect::Observation& observation,
               Turning&& turning) const {
    for (std::size_t f = 0; f < verdicts.families.size(); ++f)
      verdicts.families[f]->observe(shown(f, now), observation);
    const detect::Line* const lines = read_lines(verdicts);
    SimInstant earliest = SimInstant::never();
    for (std::size_t c = 0; c < verdicts.curves.size(); ++c)
      judge_curve(verdicts, c, lines[panel_->curves()[c].line], now, turning, earliest);
    verdicts.earliest_due = earliest;
    verdicts.observed_at = now;
  }

  /// Tells the detectors of a new incarnation. Verdicts stand until its first heartbeat, which
  /// follows at once.
  void restart(Verdicts& verdicts, SimInstant now, const detect::Observation& observation) const {
    for (std::size_t f = 0; f < verdicts.families.size(); ++f)
      verdicts.families[f]->observe(shown(f, now), observation);
  }

  /// Tells the counters of failed checks when the running check ends. No verdict turns.
  void report_check(Verdicts& verdicts, SimInstant now, const detect::Observation& check) const;

  /// Tells the counters of pings that the next answer has waited for the monitor to wake.
  void excuse_answer(Verdicts& verdicts, SimInstant now) const {
    for (std::size_t f = 0; f < verdicts.families.size(); ++f) {
      if (panel_->counts_pings(f)) verdicts.families[f]->looked(shown(f, now));
    }
  }

  // Many heartbeats at once, of the incarnation that is watched, in judge_run.cpp. Curve by curve,
  // the caller passes over those where all rows trust and goes on trusting, and asks for the others
  // one by one.

  /// The detectors take in the run; `room` then holds its lines, or their bounds.
  void observe_run(Verdicts& verdicts, const Run& run, SimInstant newest_sent, SimInstant taken_in,
                   Incarnation incarnation) const;
  /// The detectors take in the last of many calm heartbeats (Family::resume()); all rows go on
  /// trusting.
  void resume(Verdicts& verdicts, const Run& last, std::int64_t passed,
              Incarnation incarnation) const;
  /// Marks in `room` the n heartbeats that the curve must look at by themselves. True if bounds
  /// show that all rows trust after each, and are due before the monitor's next stall. Else all of
  /// the curve's line is written.
  bool mark_steps(const Curve& curve, std::size_t n) const;
  /// settle() for one curve. Returns what it has due first; earliest_due is to be found anew.
  template <typename Changed>
  SimInstant settle_curve(Verdicts& verdicts, std::size_t curve, SimInstant now,
                          Changed&& changed) const {
    room_->changed.clear();
    SimInstant earliest = SimInstant::never();
    settle_rows(verdicts, curve, now, earliest);
    for (const std::size_t row : room_->changed) changed(row, verdicts.rows[row]);
    return earliest;
  }
  /// settle_ties() for one curve.
  template <typename Changed>
  void settle_curve_ties(Verdicts& verdicts, std::size_t curve, SimInstant now,
                         Changed&& changed) const {
    room_->changed.clear();
    settle_tied_rows(verdicts, curve, now);
    for (const std::size_t row : room_->changed) changed(row, verdicts.rows[row]);
  }
  /// Judges one curve by where its line lies now; `earliest` becomes what is due first.
  template <typename Turning>
  void judge_curve(Verdicts& verdicts, std::size_t curve, const detect::Line& line, SimInstant now,
                   Turning&& turning, SimInstant& earliest) const;
  /// Computes earliest_due anew.
  void find_earliest(Verdicts& verdicts) const;

  /// When a row that trusts is due, dead_after included; without the wait for its next check. The
  /// line lies there since `since`, which matters to clocks that are set.
  [[nodiscard]] SimInstant unchecked_due(const Curve& curve, const detect::Line& line,
                                         std::size_t k, SimInstant since) const {
    const Duration shift{curve.shift[k]};
    const LocalInstant due =
        curve.sloped ? detect::deadline_on(line.base, line.slope, shift, curve.factor[k])
                     : detect::deadline_on(line.base, shift);
    return plain_clock_ ? SimInstant{due.ns} : fires(due, curve.clock, since);
  }
  /// When row k of those that trust together is due.
  [[nodiscard]] SimInstant due_of(const Curve& curve, const detect::Line& line, std::size_t k,
                                  SimInstant since) const {
    const SimInstant due = unchecked_due(curve, line, k, since);
    return curve.check_every.ns == 0 ? due : next_check(curve.rows[k], due);
  }
  [[nodiscard]] SimInstant due_of(const Verdicts& verdicts, std::size_t curve,
                                  std::size_t k) const {
    return due_of(panel_->curves()[curve], verdicts.curves[curve].line, k, verdicts.observed_at);
  }
  /// due_of() for a crash experiment. A short run meets few phases of a monitor's checks, which may
  /// be in step with the heartbeats or with other monitors. So each experiment takes another phase.
  [[nodiscard]] SimInstant tried_due(const Curve& curve, const detect::Line& line, std::size_t k,
                                     SimInstant since) const {
    return curve.check_every.ns == 0 ? unchecked_due(curve, line, k, since)
                                     : at_any_phase(curve, line, since);
  }
  /// The same for a final suspicion. One that does not begin where it is due stays where it is.
  [[nodiscard]] SimInstant tried(const Verdicts& verdicts, std::size_t c,
                                 SimInstant suspicion) const {
    const Curve& curve = panel_->curves()[c];
    if (curve.check_every.ns == 0 || suspicion != due_of(verdicts, c, 0)) return suspicion;
    return at_any_phase(curve, verdicts.curves[c].line, verdicts.observed_at);
  }
  /// due_of() after each heartbeat t of the run, under index t, for t in [first, last). Valid until
  /// the next call. REQUIRES: no plain_clock(); mark_steps() was last called for this curve.
  [[nodiscard]] const SimInstant* dues_by_clock(const Curve& curve, std::size_t k,
                                                std::size_t first, std::size_t last) const;
  /// A row's verdict due at `t` is spoken then, or when the monitor wakes, or when its guard lets
  /// it.
  [[nodiscard]] SimInstant defer(std::uint32_t row, SimInstant t) const {
    if (own_ && !own_->guards.empty() && own_->guards[row]) [[unlikely]]
      return own_->guards[row]->defer(t);
    return stalls_->defer(t);
  }
  /// When a row's final suspicion begins if nothing more comes: `since` if it suspects, never() if
  /// it has no deadline. REQUIRES: the row is looked at by itself.
  [[nodiscard]] SimInstant final_suspicion(std::uint32_t row, const Verdict& verdict) const {
    if (verdict.output == Output::suspect) return verdict.since;
    if (verdict.output == Output::unknown || verdict.due == SimInstant::never())
      return SimInstant::never();
    return defer(row, verdict.due);
  }

  [[nodiscard]] const Panel& panel() const { return *panel_; }
  [[nodiscard]] JudgeScratch& room() const { return *room_; }
  [[nodiscard]] bool timers_first() const { return monitor_->timers_first; }
  /// When the monitor next takes in what arrives at `t`.
  [[nodiscard]] SimInstant awake_from(SimInstant t) const { return stalls_->defer(t); }
  /// Whether no verdict due in [from, to] waits for the monitor to wake. Guards are not asked.
  [[nodiscard]] bool never_defers(SimInstant from, SimInstant to) const {
    return stalls_->free_of(from, to);
  }
  /// When the first stall of the monitor begins that ends after `t`.
  [[nodiscard]] SimInstant next_stall(SimInstant t) const { return stalls_->start_after(t); }
  /// What the clock of family f shows.
  [[nodiscard]] LocalInstant shown(std::size_t f, SimInstant now) const {
    return plain_clock_ ? LocalInstant{now.ns} : own_->clock.at(now, panel_->family_clocks()[f]);
  }
  /// Whether the monitor's clock shows true time.
  [[nodiscard]] bool plain_clock() const { return plain_clock_; }
  /// Whether the clock that a row reads was set in (from, to].
  [[nodiscard]] bool was_set(std::size_t row, SimInstant from, SimInstant to) const {
    return !plain_clock_ && panel_->rows()[row].clock == world::Face::wall &&
           own_->clock.step_in(from, to).has_value();
  }
  /// Nobody asks about verdicts that were due, or observations that were made, before `t`.
  void forget_guards_before(SimInstant t) const;
  void forget_clock_before(SimInstant t) const {
    if (!plain_clock_) own_->clock.forget_before(t);
  }

 private:
  // What few pairs need.
  struct Own {
    world::Clock clock;
    std::vector<std::optional<GuardedStalls>> guards;  // by row; empty: none has one
    std::string name;                                  // of the streams of detectors that draw
    std::unique_ptr<random::NamedDraws> draws;
  };

  // Where the lines of all families lie now.
  const detect::Line* read_lines(const Verdicts& verdicts) const {
    detect::Line* const lines = room_->lines_now.data();
    const std::vector<std::size_t>& first = panel_->first_line();
    for (std::size_t f = 0; f < verdicts.families.size(); ++f)
      verdicts.families[f]->read_lines({lines + first[f], first[f + 1] - first[f]});
    return lines;
  }
  // Counts a heartbeat that makes the row due at `at`; whether it may trust again.
  bool regains_trust(std::uint32_t row, Verdict& verdict, SimInstant at, SimInstant now) const;
  // Whether the suspicion that a row `dead` follows has outlasted this heartbeat. The row then
  // keeps its verdict and its deadline. REQUIRES: the suspicion has been judged.
  bool keeps_deadline(Verdicts& verdicts, std::size_t curve, const detect::Line& line,
                      SimInstant& earliest) const;
  [[nodiscard]] SimInstant at_any_phase(const Curve& curve, const detect::Line& line,
                                        SimInstant since) const;
  void settle_all(Verdicts& verdicts, SimInstant now) const;
  void settle_rows(Verdicts& verdicts, std::size_t curve, SimInstant now,
                   SimInstant& earliest) const;
  void settle_tied_rows(Verdicts& verdicts, std::size_t curve, SimInstant now) const;
  template <typename Turning>
  void judge_row(Verdicts& verdicts, std::uint32_t row, SimInstant at, SimInstant now,
                 Turning& turning, SimInstant& earliest) const;
  [[nodiscard]] SimInstant next_check(std::size_t row, SimInstant at) const {
    return panel_->rows()[row].check_every.ns == 0 ? at : look_from(row, at);
  }
  [[nodiscard]] SimInstant look_from(std::size_t row, SimInstant at) const;
  [[nodiscard]] CheckGrid grid_of(std::size_t row) const;
  [[nodiscard]] SimInstant fires(LocalInstant due, world::Face clock, SimInstant since) const {
    if (due == LocalInstant::before_all()) return SimInstant::before_all();
    return own_->clock.when(due, clock, since);
  }
  // In judge_clock.cpp. What the clock of family f shows at the n arrivals of the run. REQUIRES:
  // the families ask in their order.
  [[nodiscard]] std::span<const LocalInstant> shown_in_run(std::size_t f, std::size_t n) const;
  void mark_steps_by_clock(const Curve& curve, std::size_t n) const;
  // In judge_marks.cpp.
  bool mark_by_bounds(const Curve& curve, std::size_t n) const;
  void mark_by_lines(const Curve& curve, std::size_t n) const;

  const Panel* panel_;
  const Monitor* monitor_;
  world::TimelineView* stalls_;
  JudgeScratch* room_;
  // Const functions walk these forwards; that changes no answer.
  std::unique_ptr<Own> own_;
  std::vector<std::pair<std::size_t, std::shared_ptr<detect::Answers>>> answers_;  // by family
  bool plain_clock_;
};

template <typename Turning>
void Judge::judge_row(Verdicts& verdicts, std::uint32_t row, SimInstant at, SimInstant now,
                      Turning& turning, SimInstant& earliest) const {
  Verdict& verdict = verdicts.rows[row];
  if (at > now) [[likely]] {
    if (verdict.output != Output::trust) [[unlikely]] {
      if (panel_->rows()[row].trust_after > 1 && !regains_trust(row, verdict, at, now)) return;
      turning(row, verdict, Output::trust);
      verdict.output = Output::trust;
    }
    verdict.due = next_check(row, at);
  } else if (verdict.output == Output::trust) {
    // A new heartbeat took the trust away: suspicion starts here (or at the next check), not in the
    // past.
    verdict.due = next_check(row, now);
  } else {
    verdict.in_a_row = 0;
    if (verdict.output == Output::unknown) {
      turning(row, verdict, Output::suspect);
      verdict.output = Output::suspect;
      verdict.since = now;
    }
    return;
  }
  if (verdict.due < earliest) earliest = verdict.due;
}

template <typename Turning>
void Judge::judge_curve(Verdicts& verdicts, std::size_t c, const detect::Line& line, SimInstant now,
                        Turning&& turning, SimInstant& earliest) const {
  const Curve& curve = panel_->curves()[c];
  if (curve.follows_suspicion && keeps_deadline(verdicts, c, line, earliest)) [[unlikely]]
    return;
  CurveVerdict& common = verdicts.curves[c];
  const std::size_t rows = curve.rows.size();
  std::size_t from = common.from;
  // Before the first heartbeat there is no line: each row by itself.
  const bool lies = line.base != LocalInstant::never() && line.base != LocalInstant::before_all();
  // Rows that trusted together and do not trust any more after this, or have no deadline yet.
  while (from < rows && (!lies || unchecked_due(curve, line, from, now) <= now)) {
    verdicts.rows[curve.rows[from]].due = due_of(curve, common.line, from, verdicts.observed_at);
    ++from;
  }
  for (std::size_t k = 0; k < from; ++k)
    judge_row(verdicts, curve.rows[k], unchecked_due(curve, line, k, now), now, turning, earliest);
  if (lies) {
    while (from > 0 && unchecked_due(curve, line, from - 1, now) > now &&
           (!curve.slow_to_trust || verdicts.rows[curve.rows[0]].output == Output::trust))
      --from;
  }
  common = {from, line};
  if (from < rows) earliest = std::min(earliest, due_of(curve, line, from, now));
}

}  // namespace flatline::sim
