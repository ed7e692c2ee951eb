#pragma once
// When heartbeats or checks are due in one run. A fault that is shorter than the interval does
// harm only if it covers such an instant, so steering aims it there. Jitter and drift move the real
// instants. That makes the aim worse, but never a rate wrong.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "flatline/base/time.hpp"
#include "rare/sequential_draws.hpp"

namespace flatline::rare {

class BeatGrid {
 public:
  /// `firsts`: one due instant of each sender of heartbeats or checks.
  /// `wait`: how long a check may take; 0 for heartbeats.
  BeatGrid(Duration interval, Duration wait, std::vector<SimInstant> firsts)
      : interval_(interval), wait_(wait), firsts_(std::move(firsts)) {}

  [[nodiscard]] std::size_t senders() const { return firsts_.size(); }
  /// Whether a fault of this length is aimed.
  [[nodiscard]] bool aims(Duration length) const {
    return !firsts_.empty() && length.ns > 0 && length < interval_;
  }
  /// The first instant from `t` on at which this sender is due.
  [[nodiscard]] SimInstant next(std::size_t sender, SimInstant t) const {
    const std::int64_t rest = (firsts_[sender] - t).ns % interval_.ns;
    return t + Duration{rest < 0 ? rest + interval_.ns : rest};
  }

  /// Draws the start of a fault that covers `beat`. Mostly it covers the wait too, because a
  /// pause has to.
  [[nodiscard]] SimInstant start_at(SimInstant beat, Duration length,
                                    SequentialDraws& draws) const {
    return beat - draws.within(length > wait_ && draws.hits(kCoversWait) ? length - wait_ : length);
  }
  /// The density of start_at(), per second.
  [[nodiscard]] double density_at(SimInstant beat, SimInstant start, Duration length) const {
    const Duration before = beat - start, spare = length - wait_;
    if (before.ns < 0 || before >= length) return 0;
    if (spare.ns <= 0) return 1 / length.seconds();
    return (1 - kCoversWait) / length.seconds() +
           (before < spare ? kCoversWait / spare.seconds() : 0);
  }

 private:
  // The other draws serve partitions, which need to cover only the request.
  static constexpr double kCoversWait = 0.7;

  Duration interval_, wait_;
  std::vector<SimInstant> firsts_;
};

}  // namespace flatline::rare
