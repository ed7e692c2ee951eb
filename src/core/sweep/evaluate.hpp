#pragma once
// Gives the rows of some settings in some world. Headroom, margins, curves and groups only propose
// worlds. A whole plan goes to execute.hpp or rows_in_memory.hpp, which measure in the same way.

#include <expected>
#include <vector>

#include "sweep/world_rows.hpp"

namespace flatline::sweep {

/// By cell of the world.
using Evaluated = std::expected<std::vector<SettingRows>, Skipped>;

/// Counts the world, measures what is wanted, and spends that work. An estimate may take what the
/// budget has left now; a count is never cut short. REQUIRES: as measure().
Evaluated evaluate(const World& world, Want want, Budget& budget, const Control& control);

/// The rows of a team's only setting, with the detection times of as many crash experiments as the
/// budget allows. They have no other measure. A state that was not reached has no row.
SettingRows evaluate_crashes(const World& world, const Budget& budget);

}  // namespace flatline::sweep
