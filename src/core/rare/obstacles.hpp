#pragma once
// Tells which false alarms the estimate can still find in a scenario that obstacle_in() refuses.

#include <cstdint>

#include "rare/estimate.hpp"

namespace flatline::rare {

enum class Reach : std::uint8_t {
  all,     ///< Nothing is in the way, except perhaps that the scenario was made from a record.
  faults,  ///< It forces the faults, but may miss false alarms that the links make by themselves.
  nothing
};

Reach reach_in(const scenario::Scenario& scenario);

}  // namespace flatline::rare
