#pragma once
// Stalls and hold-ups from how late heartbeats came through, and how often and how long they are.
//
// One that begins at a random moment and lasts P makes the next beat late by P - U, where U, the
// time from its beginning to the next place of the grid, is uniform over one interval; if P < U
// nobody sees it. So a beat late by y met one of a length between y and y + interval: the lengths
// are those that explain all lateness best, without a law (Turnbull 1976).

#include <cstdint>
#include <span>
#include <vector>

#include "fit/clock.hpp"
#include "fit/law.hpp"
#include "flatline/base/time.hpp"

namespace flatline::fit {

/// One value of a column that is empty if all its values are 0.
inline std::int64_t or_zero(std::span<const std::int64_t> column, std::size_t row) {
  return column.empty() ? 0 : column[row];
}

/// The places of heartbeats, ascending, and when each left by the sender's clock.
struct Sends {
  std::span<const std::int64_t> slot, sent_ns;
  /// Places up to each that were never sent, as a recording counts them; empty if nobody counted.
  std::span<const std::int64_t> skipped = {};
};

/// How late each heartbeat left, ns, against the grid origin + slot * interval. The origin and the
/// true length of the interval (a sender's timer may run slow) are the lower hull of the sends, so
/// no lateness is negative. Where the grid leaps for good (a clock was set), the leap is taken out.
struct Lateness {
  std::vector<std::int64_t> late_ns;
  /// A sender that numbers what it sends rather than places: a stall moves all later beats by whole
  /// intervals. By how many, up to each beat; empty if none moved.
  std::vector<std::int64_t> moved;
  double measured_interval_s = 0;
  /// The sender sleeps from each beat to the next, without a grid: lateness adds up and is never
  /// made good. It is then each beat's own: its gap less the interval, which is the median of them.
  bool free_running = false;
  std::vector<ClockLine::Step> steps;
  Duration rounding{};  ///< A second if the times are whole seconds, else 0.
};
Lateness lateness(const Sends& sends, Duration interval);

/// A stall as it was seen: when the first beat after it came through, and how late.
struct SeenStall {
  std::int64_t at_ns = 0;
  std::int64_t late_ns = 0;
};

/// Sends and their lateness. A beat is the first after a stall if it is later
/// than the threshold, places skipped just before it included, and the stall it belongs to does not
/// cover the beat before (its lateness is not that of the one before less their distance). Where
/// skipped places are not counted, they may as well have been lost: what is late is late by less
/// than an interval, and a stall of several is taken for a short one.
std::vector<SeenStall> stalls_behind(const Sends& sends, std::span<const std::int64_t> late_ns,
                                     Duration interval, Duration threshold);

struct StallFit {
  std::int64_t seen = 0;
  Duration threshold{};   ///< What was late by less was not looked for.
  double observed_s = 0;  ///< Time watched.
  /// From the end of one to the start of the next, those included that were late by less than the
  /// threshold by chance (interval: Garwood 1936). None seen: value and hi infinite.
  Parameter mean_time_between;
  std::vector<std::int64_t> lengths_ns;  ///< Equally likely, ascending; at least `seen`.
  double unseen =
      0;  ///< Stalls of these lengths that made a beat late, but less than the threshold.
  double dispersion_p_value = 1;  ///< Whether they come as a Poisson process: index of dispersion
                                  ///< over 20 equal parts of the record; 1 if fewer than 40.
};

/// REQUIRES: begin < end; each lateness above the threshold; interval > 0.
StallFit fit_stalls(std::span<const SeenStall> seen, std::int64_t begin_ns, std::int64_t end_ns,
                    Duration interval, Duration threshold);

}  // namespace flatline::fit
