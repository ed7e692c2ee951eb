#pragma once
// Runs detectors beside a live system. The heartbeats of many senders come one by one. The false
// alarms equal those that replay() would count for the heartbeats so far.

#include <cstddef>
#include <memory>
#include <span>
#include <vector>

#include "sim/replay/replay.hpp"

namespace flatline::sim {

class Shadow {
 public:
  /// `interval` is the senders' nominal one (0: unknown).
  Shadow(const std::vector<JudgedSetting>& settings, Duration interval);
  Shadow(const Shadow&) = delete;
  Shadow& operator=(const Shadow&) = delete;
  ~Shadow();

  /// Takes a heartbeat, and returns the rows of rows_of(settings) that began to suspect its sender
  /// since the sender's previous heartbeat. The result is valid until the next call. REQUIRES: a
  /// sender's times never decrease.
  std::span<const std::size_t> arrive(std::size_t sender, const Arrival& beat);

  /// Whether all windows of a sender are full; before that nothing counts. REQUIRES, here and
  /// below: a heartbeat of that sender has arrived.
  [[nodiscard]] bool is_warm(std::size_t sender) const;
  /// The rows that began to suspect at the very instant of the sender's last heartbeat. The next
  /// arrive() returns them.
  [[nodiscard]] std::vector<std::size_t> just_suspecting(std::size_t sender) const;
  /// For each row, how long it waits after the sender's last heartbeat, at most kLongestTime.
  [[nodiscard]] std::span<const Duration> waits(std::size_t sender);

 private:
  struct State;
  std::unique_ptr<State> x_;
};

}  // namespace flatline::sim
