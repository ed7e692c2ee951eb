// Takes the crashes out of one sender's heartbeats while they are read.

#include "recordings/crash_cutter.hpp"

#include <algorithm>

namespace flatline::study {

trace::Arrival CrashCutter::pass(trace::Arrival now) {
  if (last_ && now.at - last_->at > limit_) cut(*last_, now);
  last_ = now;
  highest_ = std::max(highest_, now.seq.value_or(0));
  if (shift_.ns == 0) return now;
  now.at = now.at - shift_;
  // Heartbeats that were held back during the silence must not go back in time.
  if (now.sent)
    now.sent = std::max(*now.sent - shift_, sent_before_crash_.value_or(*now.sent - shift_));
  if (now.seq) now.seq = std::max<std::int64_t>(0, *now.seq - numbers_);
  now.skipped = std::max<std::int64_t>(0, now.skipped - skipped_);
  return now;
}

void CrashCutter::correct(trace::TraceFacts& facts) const {
  if (facts.sent_total) *facts.sent_total -= numbers_ - skipped_;
}

void CrashCutter::cut(const trace::Arrival& last, const trace::Arrival& now) {
  Duration gap = now.at - last.at;
  if (now.sent && last.sent) {
    sent_before_crash_ = *last.sent - shift_;
    // Send times keep the sender on its grid, whatever the delays were.
    const Duration between_sends = *now.sent - *last.sent;
    if (gap - between_sends < interval_ / 2) gap = std::min(gap, between_sends);
  }
  shift_ += std::max(gap - std::min(interval_, limit_), nanoseconds(1));
  numbers_ += std::max<std::int64_t>(0, now.seq.value_or(0) - highest_ - 1);
  skipped_ += std::max<std::int64_t>(0, now.skipped - last.skipped);
}

}  // namespace flatline::study
