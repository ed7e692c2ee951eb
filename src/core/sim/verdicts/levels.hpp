#pragma once
// Records the level of suspicion between heartbeats, for plots.

#include <cstddef>
#include <vector>

#include "flatline/sim/run.hpp"

namespace flatline::sim {

struct Level {
  SimInstant at{};
  std::size_t setting = 0;
  double value = 0;  ///< As detect::Family::suspicion().
};

/// The levels at the first monitor of the first watched node in the first run, from `from` to `to`:
/// every `step`, and before and after each heartbeat. Settings without a level have none.
/// REQUIRES: no team, and all clocks are right.
std::vector<Level> record_levels(const PreparedWorld& world,
                                 const std::vector<JudgedSetting>& settings, SimInstant from,
                                 SimInstant to, Duration step);

}  // namespace flatline::sim
