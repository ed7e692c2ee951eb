#pragma once
// The parts of a table that a page shows beside the grid of its conclusion.

#include <set>
#include <string>
#include <vector>

#include "conclusion/conclusion.hpp"

namespace flatline::conclusion {

/// A limit that the setting does not meet, although its `time` and `rate` cannot show that. Its
/// figure is `by_limit[judged.target]`. Null if there is none.
const Limit* unseen_miss(const Decision& decision, const MeasuredSetting& setting);

/// Such a limit in Asked::limits, if it decides: the choice misses it, or else the current setting.
/// Empty if the answer is a value between the listed ones, which has no figures in other states.
std::optional<std::size_t> deciding_limit(const Conclusion& conclusion);

// Each of these reads the table again, and fails as read_grid() does.

/// The settings with the figures of this state, and without verdicts.
Result<Grid> grid_of_state(const Decision& decision, const std::string& state);

/// A grid for each further state that has limits, with its own times and rates.
Result<std::vector<Grid>> grids_of_further_limits(const Decision& decision);

/// The rows of these cells, without the false alarms of one-off faults.
Result<results::Rows> rows_of_cells(const Decision& decision, const std::set<std::int64_t>& cells);

}  // namespace flatline::conclusion
