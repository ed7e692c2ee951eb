#pragma once
// How a fault recurs in the long run: how often it begins, and what a random moment finds.
//
// A fault is of one of two types. With a *schedule*, the gap to the next occurrence is drawn or
// fixed when an occurrence ends. With a *varying rate*, the next occurrence can begin at any
// moment, at a rate that follows the hour or switches between calm and busy times.
//
// Either way, occurrences begin at the mean rate 1 / cycle, where cycle = mean length + mean gap.

#include "rare/size_biased.hpp"
#include "rare/tails.hpp"
#include "world/process.hpp"

namespace flatline::rare {

struct Recurrence {
  /// REQUIRES: the process does not end by itself.
  explicit Recurrence(world::Process of);

  [[nodiscard]] bool has_varying_rate() const { return process.diurnal || process.bursty; }
  /// Whether every gap has a density, so that an occurrence can be put at any moment.
  [[nodiscard]] bool has_hazard() const { return !process.at && !has_fixed_gaps_; }

  /// How many occurrences begin per second at this time of day.
  [[nodiscard]] double rate_at(SimInstant time_of_day) const;
  /// The share of the time in which an occurrence of at most `longest` has more than `left` to go.
  /// 0 if the gaps have no density, because the occurrences may then avoid the heartbeats.
  [[nodiscard]] double share_of_time(Duration left, Duration longest) const;
  /// With a varying rate: the rate at which the next occurrence begins, at its highest.
  [[nodiscard]] double highest_hazard() const { return 1 / process.gap.mean_seconds(); }
  /// With a schedule: the rate at which the next occurrence begins, so long after the last ended.
  [[nodiscard]] double hazard_after(Duration gap) const;
  /// With a schedule: the gap that follows an occurrence of this length.
  [[nodiscard]] Duration gap_after(Duration length, SequentialDraws& draws) const;
  /// With a schedule: the gap that a random moment between two occurrences lies in.
  [[nodiscard]] Duration size_biased_gap(SequentialDraws& draws) const;
  /// The share of gaps up to `longest` if they are rare, and crowd near 0 or have no density.
  /// Otherwise 0.
  [[nodiscard]] double share_of_crowded_gaps(Duration longest) const;
  /// REQUIRES: the share of such gaps is above 0.
  [[nodiscard]] Duration gap_up_to(Duration longest, SequentialDraws& draws) const;
  /// The chance that the times are busy `later`, if they are busy now or not.
  [[nodiscard]] double busy_after(bool is_busy, Duration later) const;

  world::Process process;
  SizeBiased size_biased_length;  ///< Of the occurrence that a random moment lies in.
  double cycle_s = 0;             ///< From one start to the next, on average.
  /// The chances that the times are busy: when an occurrence begins, and between two occurrences.
  double busy_at_start = 0, busy_in_gap = 0;

 private:
  void solve_bursty(const world::Bursty& bursty);

  Tails gaps_;
  SizeBiased size_biased_gap_;
  bool has_fixed_gaps_ = false;
};

}  // namespace flatline::rare
