#pragma once
// Jitter for programs that set one timer after the other.

#include <cstdint>

#include "flatline/protocol/push.hpp"
#include "protocol/program_parts.hpp"

namespace flatline::protocol {

/// What jitter adds to the gaps between the ticks of one timer.
class TimerJitter {
 public:
  /// Returns what to add to `interval` for the next gap, which stays above 0. With jitter on a
  /// grid, the sum of all results stays within the jitter, so the ticks do not drift.
  Duration next(const Jitter& jitter, Duration interval, std::uint64_t bits) {
    const Duration reach{
        static_cast<std::int64_t>(jitter.ratio * static_cast<double>(interval.ns))};
    const Duration drawn = time_below(bits, reach * 2 + Duration{1}) - reach;
    if (jitter.of != JitterOf::grid) return drawn;
    const Duration change = drawn - off_grid_;
    off_grid_ = drawn;
    return change;
  }

 private:
  Duration off_grid_{};
};

}  // namespace flatline::protocol
