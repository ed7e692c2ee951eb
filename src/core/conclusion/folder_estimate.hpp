#pragma once
// The estimate that comes by itself where the count of a sweep is too short to choose. It is a
// cache in the results folder, and cells.csv stays counted.

#include <optional>
#include <string>

#include "conclusion/doubts.hpp"
#include "flatline/results/table.hpp"
#include "study/folder_table.hpp"

namespace flatline::study {

/// The "down_to" that these targets need.
std::string depth_for(const sweep::Plan& plan, const Judging& judging);

/// The plan with the "down_to" that these targets need. Empty if it has one already, cannot be
/// estimated, or would take too long. That forecast counts work, so it holds on every machine.
std::optional<sweep::Plan> plan_of_own_estimate(const sweep::Plan& plan, const Judging& judging);

/// Whether some setting has too few false alarms for a rate. `rows` are those of the grid.
bool has_few_alarms(const report::Grid& grid, const results::Table& rows);

/// The table of a folder, after the estimate that it lacks. An estimate is needed if the count
/// leaves a target open, and with `has_to_choose` also if it has few alarms. `announce` gets the
/// rate before that work begins. Throws Failure.
FolderTable with_needed_estimate(FolderTable count, const Judging& judging, bool has_to_choose,
                                 const Effort& effort,
                                 const std::function<void(const std::string&)>& announce);

}  // namespace flatline::study
