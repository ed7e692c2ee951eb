// Makes a sender's sequence numbers continuous across its restarts and overflows of its counter.

#include "trace/heartbeats/numbering.hpp"

#include <algorithm>

namespace flatline::trace {
namespace {

constexpr std::int64_t kWindow = 64;
// The sizes at which counters wrap around to 0.
constexpr std::int64_t kCounters[] = {std::int64_t{1} << 16, std::int64_t{1} << 32};
constexpr std::int64_t kNearOverflow = 32;
constexpr std::int64_t kMost = std::int64_t{1} << 60;
constexpr std::int64_t kMostMissed = 1'000'000;

}  // namespace

// The mean time between two numbers since the sender started; 0 while there are too few.
std::int64_t Numbering::interval_ns() const {
  constexpr std::int64_t kFewest = 3;
  const std::int64_t numbers = highest_ - first_;
  return numbers < kFewest ? 0 : (highest_ns_ - first_ns_) / numbers;
}

std::int64_t Numbering::due_after_ns(std::int64_t number) const {
  const std::int64_t interval = interval_ns();
  if (interval <= 0 || number <= highest_ || number > kMost) return 0;
  return number - highest_ > kMost / interval ? 0 : (number - highest_) * interval;
}

// A lower number is no restart if it is late (not seen yet, and just below the highest) or a
// duplicate (it follows at once).
bool Numbering::is_restart(std::int64_t number, std::int64_t waited_ns) const {
  const std::int64_t interval = interval_ns();
  if (interval <= 0) return false;
  const std::int64_t back = highest_ - number;
  if (back < 0) {
    // A jump ahead is a restart if there was no time to send so many heartbeats.
    constexpr std::int64_t kMuchMore = 100, kFew = 1000;
    return !may_leap_ && -back > kFew && -back / kMuchMore > waited_ns / interval;
  }
  const bool was_seen = back < kWindow ? (seen_ >> back & 1) != 0 : true;
  constexpr std::int64_t kFirstLate = 3;  // late ones that were sent before the record began
  const bool before_all = number < lowest_ - kFirstLate;
  return back > 0 && (was_seen || before_all) && waited_ns >= interval / 4;
}

void Numbering::begin(std::int64_t number, std::int64_t at_ns) {
  first_ = lowest_ = highest_ = number;
  first_ns_ = highest_ns_ = at_ns;
  seen_ = 1;
}

void Numbering::see(std::int64_t number) {
  const std::int64_t ahead = number - highest_;
  if (ahead > 0) {
    seen_ = ahead < kWindow ? seen_ << ahead | 1 : 1;
    highest_ = number;
  } else if (const std::int64_t behind = highest_ - number; behind < kWindow) {
    seen_ |= std::uint64_t{1} << behind;
  }
  lowest_ = std::min(lowest_, number);
}

Numbering::Numbered Numbering::take(std::int64_t number, std::int64_t at_ns) {
  if (number > kMost) return {number};  // too large to be a counter
  const std::int64_t waited_ns = at_ns - last_ns_;
  last_ns_ = at_ns;
  if (!any_) {
    any_ = true;
    begin(number, at_ns);
    return {number};
  }
  for (const std::int64_t counter : kCounters) {
    if (highest_ < counter && highest_ >= counter - kNearOverflow && number < kNearOverflow) {
      shift_ += counter;
      first_ -= counter;
      lowest_ -= counter;
      highest_ -= counter;
    }
  }
  bool restarted = false;
  if (is_restart(number, waited_ns)) {
    // Continue with the number that the sender would have reached without the restart.
    const std::int64_t interval = interval_ns();
    const std::int64_t missed =
        std::clamp<std::int64_t>((waited_ns + interval / 2) / interval - 1, 0, kMostMissed);
    skipped_ += missed;
    shift_ += highest_ + 1 + missed - number;
    begin(number, at_ns);
    restarted = true;
  } else {
    const std::int64_t before = highest_;
    see(number);
    if (highest_ > before) highest_ns_ = at_ns;
  }
  return {number + shift_, restarted};
}

}  // namespace flatline::trace
