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

  /// When the timer fires that is set at `now`, after so many timeouts in a row.
  [[nodiscard]] SimInstant expiry(SimInstant now, std::int64_t timeouts) const {
    std::int64_t timeout = first();
    for (; timeouts > 0 && timeout < longest_; --timeouts)
      timeout = std::min(2 * timeout, longest_);
    return on_wheel(now, timeout);
  }

  /// When the tail loss probe leaves that is planned at `now`. It ignores a large deviation, but
  /// does not come after the timeout of the oldest open segment, which left at `oldest`.
  [[nodiscard]] SimInstant probe(SimInstant now, SimInstant oldest, bool is_alone) const {
    const std::int64_t wait = 2 * smoothed_ + (is_alone ? least_margin_ : kLeastProbeMargin.ns);
    const std::int64_t left = first() - (now - oldest).ns;
    return on_wheel(now, left > 0 ? std::min(wait, left) : wait);
  }

  /// For how long Linux goes on after its first retry. It turns `retries` into a time, as if the
  /// first timeout were 200 ms (net/ipv4/tcp_timer.c).
  [[nodiscard]] Duration time_for(std::int64_t retries) const {
    Duration sum{};
    for (std::int64_t timeout = Tcp{}.first_timeout.ns; retries >= 0 && sum < kLongestTime;
         --retries) {
      timeout = std::min(timeout, longest_);
      sum += Duration{timeout};
      timeout *= 2;
    }
    return sum;
  }

 private:
  [[nodiscard]] std::int64_t first() const { return std::min(smoothed_ + margin_, longest_); }

  // The wheel rounds up to a step that grows with the timeout: by an eighth at most.
  static SimInstant on_wheel(SimInstant now, std::int64_t timeout) {
    int level_bits = 0;
    while ((timeout / kTick.ns) >> level_bits >= kStepsOfLevel) level_bits += 3;
    const std::int64_t due = now.ns + timeout;
    const std::int64_t ticks = due / kTick.ns - (due % kTick.ns < 0 ? 1 : 0);
    return {((ticks >> level_bits) + 1) * (kTick.ns << level_bits)};
  }

  static constexpr Duration kLeastProbeMargin = milliseconds(2);
  static constexpr Duration kTick = milliseconds(4);  // 250 Hz, as in Debian's kernels
  static constexpr std::int64_t kStepsOfLevel = 63;
  static constexpr Duration kLongestTrip = hours(24);  // keeps the sums in range

  std::int64_t least_margin_, longest_;
  std::int64_t smoothed_, deviation_ = 0, margin_;
};

}  // namespace flatline::world
