#pragma once
// cells.csv without a results folder.

#include <optional>

#include "flatline/results/table.hpp"
#include "flatline/sweep/execute.hpp"

namespace flatline::sweep {

/// The table that execute() would write, to the last digit, estimates included. Processes that work
/// together share it world by world. Nothing if the work is stopped. REQUIRES: no refusal_of(plan).
std::optional<results::Table> cells_in_memory(Plan plan, const ExecuteOptions& options);

}  // namespace flatline::sweep
