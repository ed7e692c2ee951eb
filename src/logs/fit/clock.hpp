#pragma once
// Offset and drift of two clocks, from one-way heartbeats alone.

#include <cstdint>
#include <span>
#include <vector>

#include "fit/law.hpp"

namespace flatline::fit {

/// The line below all points (sent, received - sent): the lower edge of their convex hull that
/// carries the middle of the record (Moon, Skelly, Towsley 1999). What is above it is delay beyond
/// the least one; the least delay itself cannot be told from the offset.
struct ClockLine {
  /// Where the difference of the clocks leapt: a clock was set, or the way became another one.
  struct Step {
    std::int64_t sent_ns = 0;  ///< The first heartbeat after it left then.
    std::int64_t size_ns = 0;  ///< What received - sent has more from there on.
  };
  double drift = 0;  ///< Of the receiver's clock against the sender's, seconds per second.
  std::int64_t first_sent_ns = 0;  ///< The first send time, where the line begins.
  std::int64_t origin_ns = 0;      ///< received - sent that the line has there.
  std::vector<Step> steps;         ///< In order of time; taken out before the line is drawn.
};

/// REQUIRES: equal sizes, at least 2, `sent` not all equal. In any order.
ClockLine fit_clock(std::span<const std::int64_t> sent_ns,
                    std::span<const std::int64_t> received_ns);

/// A delay beyond the least one: received - sent - line, never negative, rounded down to whole
/// nanoseconds so that hours do not lose digits.
std::int64_t delay_above(const ClockLine& line, std::int64_t sent_ns, std::int64_t received_ns);

}  // namespace flatline::fit
