#pragma once
// The rows that a world simulates, and those of them that its results have: see `any_monitor`.

#include <algorithm>
#include <vector>

#include "sweep/plan.hpp"

namespace flatline::sweep {

/// All rows of the world's tally, with their own states.
std::vector<sim::JudgedRow> simulated_rows(const World& world);

/// Those of such rows that the results have, with the states that they have there.
std::vector<sim::JudgedRow> reported(std::vector<sim::JudgedRow> rows, const World& world);

/// The size of a list that JudgedRow::tallied indexes. The tally of a team has rows that no table
/// shows. REQUIRES: there are rows.
inline std::size_t tallied_rows(const std::vector<sim::JudgedRow>& rows) {
  return std::ranges::max_element(rows, {}, &sim::JudgedRow::tallied)->tallied + 1;
}

}  // namespace flatline::sweep
