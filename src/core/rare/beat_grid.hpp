#pragma once
// When heartbeats or checks are due in one run. A trouble that is shorter than the interval does
// harm only if it covers such an instant, so steering aims it there. Jitter and drift move the real
// instants. That makes the aim worse, but never a rate wrong.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "flatline/base/time.hpp"

namespace flatline::rare {

class BeatGrid {
 public:
  /// `firsts`: one due instant of each sender of heartbeats or checks.
  BeatGrid(Duration interval, std::vector<SimInstant> firsts)
      : interval_(interval), firsts_(std::move(firsts)) {}

  [[nodiscard]] std::size_t senders() const { return firsts_.size(); }
  /// Whether a trouble of this length is aimed.
  [[nodiscard]] bool aims(Duration length) const {
    return !firsts_.empty() && length.ns > 0 && length < interval_;
  }
  /// The first instant from `t` on at which this sender is due.
  [[nodiscard]] SimInstant next(std::size_t sender, SimInstant t) const {
    const std::int64_t rest = (firsts_[sender] - t).ns % interval_.ns;
    return t + Duration{rest < 0 ? rest + interval_.ns : rest};
  }

 private:
  Duration interval_;
  std::vector<SimInstant> firsts_;
};

}  // namespace flatline::rare
