#pragma once
// A record taken apart: what of each heartbeat's time is due to the sender, the way and the
// monitor.

#include <cstdint>
#include <vector>

#include "fit/trace_fit.hpp"

namespace flatline::fit {

/// One heartbeat that came, its first copy, ns. at = due + late + way + waited.
struct Part {
  std::int64_t slot = 0;
  std::int64_t skipped = 0;
  std::int64_t sent = 0;  ///< By the sender's clock; without send times, that of receipt.
  std::int64_t at = 0;
  std::int64_t late = 0;    ///< Of sending against the grid; 0 without a grid.
  std::int64_t way = 0;     ///< From sending to the receiver's socket; 0 without send times.
  std::int64_t waited = 0;  ///< In the socket.
  bool stalled = false;     ///< Sent late because of a stall of the sender.
  bool held = false;        ///< Held up on the way together with others.
  bool unread = false;      ///< Lay in the socket because of a stall of the monitor.
};

/// Stalls or hold-ups of one part of the way.
struct SeenStalls {
  std::vector<SeenStall> stalls;
  Duration threshold{};
};

struct Prepared {
  /// The first copies, in order of places. Each has a number, and a time of sending as Part has.
  Record record;
  std::vector<std::int64_t> late, way;  ///< The other columns of Part. `way` needs send times.
  std::vector<bool> stalled, held, unread;
  std::int64_t duplicates = 0;
  std::int64_t reordered = 0;
  double observed_s = 0;
  double measured_interval_s = 0;
  bool free_running = false;
  Duration rounding{};
  std::vector<ClockLine::Step> steps;  ///< Leaps of the sender's grid, taken out.
  Duration interval{};
  bool nominal = false;
  SeenStalls sender, hold_ups, monitor;

  [[nodiscard]] std::size_t size() const { return record.at.size(); }
  [[nodiscard]] Part operator[](std::size_t i) const {
    return {record.seq[i],   or_zero(record.skipped, i), record.sent[i], record.at[i], late[i],
            or_zero(way, i), or_zero(record.waited, i),  stalled[i],     held[i],      unread[i]};
  }
};

/// How often independent delays let a heartbeat be overtaken by the next. `sorted`: ascending.
double expected_overtakings(const std::vector<std::int64_t>& sorted, Duration interval);

Prepared prepare(Record record, const TraceFitOptions& options);

/// Every heartbeat that was sent.
std::vector<Fate> fates_of(const Prepared& p);

/// Whose clock leapt: the sender's moves its grid and, the other way, the difference of the clocks.
std::vector<Leap> leaps_in(const Prepared& p);

}  // namespace flatline::fit
