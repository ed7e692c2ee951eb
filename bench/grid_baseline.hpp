#pragma once
// A straightforward implementation of the sweep of grid.json: std::priority_queue, std::mt19937_64,
// std:: distributions, double seconds and a std::deque of gaps. It is a fair baseline: all settings
// of an interval share one world and one window, and need no timers.

#include <cstdint>

#include "baseline.hpp"

namespace flatline::bench {

enum class Phi : std::uint8_t { exponential, normal };

struct GridResult : BaselineResult {
  double detection_seconds = 0;  ///< The sum of all settings' mean detection times.
};

/// All 52 settings for `seconds` of simulated time. The mistakes are those of all settings.
GridResult run_grid_baseline(Phi phi, double seconds, std::uint64_t seed);

}  // namespace flatline::bench
