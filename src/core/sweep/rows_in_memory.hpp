#pragma once
// Measures a plan without a results folder.

#include <expected>
#include <vector>

#include "results/rows.hpp"
#include "sweep/execute.hpp"
#include "sweep/measure.hpp"

namespace flatline::sweep {

/// The rows that execute() would store, to the last digit. Processes that work together share them
/// world by world. With `wanted`, the estimates stop sooner, so their figures differ.
std::expected<results::Rows, Skipped> rows_in_memory(const Plan& plan,
                                                     const ExecuteOptions& options,
                                                     const std::vector<WantedRate>& wanted = {});

/// The same for one world that is measured already.
results::Rows stored_rows(const Plan& plan, const World& world, const Measured& measured);

}  // namespace flatline::sweep
