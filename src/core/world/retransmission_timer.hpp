#pragma once
// When Linux sends a segment again: RFC 6298 as net/ipv4/tcp_input.c has it, the tail loss probe,
// and the timer wheel of kernel/time/timer.c.

#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "flatline/base/time.hpp"
#include "flatline/world/model.hpp"

namespace flatline::world {

class RetransmissionTimer {
 public:
  /// A new connection knows its usual round trip from the handshake.
  RetransmissionTimer(const Tcp& law, Duration round_trip)
      : least_margin_(law.first_timeout.ns),
        longest_(std::max(law.longest_timeout, law.first_timeout).ns),
        smoothed_(std::min(round_trip, kLongestTrip).ns),
        margin_(least_margin_) {}

  void learn(Duration round_trip) {
    const std::int64_t error = std::min(round_trip, kLongestTrip).ns - smoothed_;
    smoothed_ += error >> 3;
    // A round trip that falls moves the deviation eight times less than one that rises.
    deviation_ += (std::abs(error) - deviation_) >> (-error > deviation_ ? 5 : 2);
    const std::int64_t wanted = std::max(least_margin_, 4 * deviation_);
    margin_ = std::max(wanted, margin_ - ((margin_ - wanted) >> 2));
  }

  /// When the timer fires that is set at `now`, after so many retransmissions. The first of them is
  /// the tail loss probe, which does not double the timeout.
  [[nodiscard]] SimInstant expiry(SimInstant now, std::int64_t retransmissions) const {
    std::int64_t timeout = std::min(smoothed_ + margin_, longest_);
    for (; retransmissions > 1 && timeout < longest_; --retransmissions)
      timeout = std::min(2 * timeout, longest_);
    // The wheel rounds up to a step that grows with the timeout: by an eighth at most.
    std::int64_t step = kTick.ns;
    while (timeout / step >= kStepsOfLevel) step *= 8;
    const std::int64_t due = now.ns + timeout;
    return {due - (due % step + step) % step + step};
  }

 private:
  static constexpr Duration kTick = milliseconds(4);  // 250 Hz, as in Debian's kernels
  static constexpr std::int64_t kStepsOfLevel = 63;
  static constexpr Duration kLongestTrip = hours(24);  // keeps the sums in range

  std::int64_t least_margin_, longest_;
  std::int64_t smoothed_, deviation_ = 0, margin_;
};

}  // namespace flatline::world
