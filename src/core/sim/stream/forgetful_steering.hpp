#pragma once
// A steering whose forced stretches the detectors forget, so that one past serves many of them.

#include <span>

#include "world/steering.hpp"

namespace flatline::sim {

class ForgetfulSteering : public world::Steering {
 public:
  /// The start and the end of each stretch, in turn and ascending. At an end, the detectors that
  /// keep a window of gaps get back the window that they had at the start. Only the stream engine
  /// does that, and only for pushed heartbeats. REQUIRES: no crash, no wrong clock, and no stall
  /// at a start or an end.
  [[nodiscard]] virtual std::span<const SimInstant> forgotten() const = 0;
};

}  // namespace flatline::sim
