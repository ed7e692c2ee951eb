#pragma once
// The rows that a world simulates, and those of them that its results have: see `any_monitor`.

#include <vector>

#include "sweep/plan.hpp"

namespace flatline::sweep {

/// All rows of the world's tally, with their own states.
std::vector<sim::JudgedRow> simulated_rows(const World& world);

/// Those of such rows that the results have, with the states that they have there.
std::vector<sim::JudgedRow> reported(std::vector<sim::JudgedRow> rows, const World& world);

}  // namespace flatline::sweep
