#pragma once
// Draws the random offsets (jitter) that move the ticks of a simulated periodic timer.

#include <cstdint>

#include "flatline/protocol/push.hpp"
#include "protocol/program_parts.hpp"

namespace flatline::protocol {

/// The most that jitter moves a tick, either way.
inline Duration jitter_reach(double ratio, Duration interval) {
  return {static_cast<std::int64_t>(ratio * static_cast<double>(interval.ns))};
}

/// A uniform draw from -reach to reach, both included.
inline Duration jitter_offset(Duration reach, std::uint64_t bits) {
  return time_below(bits, reach * 2 + Duration{1}) - reach;
}

/// What jitter adds to the gaps between the ticks of one timer.
class TimerJitter {
 public:
  /// Returns what to add to `interval` for the next gap, which stays above 0. With jitter on a
  /// grid, the sum of all results stays within the jitter, so the ticks do not drift.
  Duration next(const Jitter& jitter, Duration interval, std::uint64_t bits) {
    const Duration drawn = jitter_offset(jitter_reach(jitter.ratio, interval), bits);
    if (jitter.of != JitterOf::grid) return drawn;
    const Duration change = drawn - off_grid_;
    off_grid_ = drawn;
    return change;
  }

 private:
  Duration off_grid_{};
};

}  // namespace flatline::protocol
