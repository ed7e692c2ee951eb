#pragma once
// Takes the crashes out of one sender's heartbeats while they are read.

#include <cstdint>
#include <optional>

#include "trace/heartbeats/arrivals.hpp"

namespace flatline::study {

class CrashCutter {
 public:
  /// A silence that is longer than `limit` becomes a gap of `interval`.
  CrashCutter(Duration limit, Duration interval) : limit_(limit), interval_(interval) {}

  /// The arrival without the time and the numbers of the crashes so far. Call it for each, in
  /// order.
  trace::Arrival pass(trace::Arrival now);
  /// Takes the heartbeats that the crashes lost out of the total.
  void correct(trace::TraceFacts& facts) const;

 private:
  void cut(const trace::Arrival& last, const trace::Arrival& now);

  Duration limit_, interval_, shift_{};
  std::optional<trace::Arrival> last_;
  std::optional<LocalInstant> sent_before_crash_;
  std::int64_t highest_ = 0;
  std::int64_t numbers_ = 0, skipped_ = 0;  // that the crashes took
};

}  // namespace flatline::study
