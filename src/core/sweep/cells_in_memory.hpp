#pragma once
// Runs a sweep and returns its table of results (cells.csv) without writing a results folder.

#include <optional>

#include "results/store.hpp"
#include "results/table.hpp"
#include "sweep/execute.hpp"
#include "sweep/measure.hpp"
#include "sweep/portions.hpp"

namespace flatline::sweep {

/// The table that execute() would write, to the last digit, estimates included. Processes that work
/// together share it world by world. Nothing if the work is stopped.
/// With `wanted`, the estimates stop sooner, so their figures differ.
std::optional<results::Table> cells_in_memory(const Plan& plan, const ExecuteOptions& options,
                                              const std::vector<WantedRate>& wanted = {});

/// The rows of a world. Unlike cells_table(), this simulates nothing.
results::Table cells_with(const Plan& plan, const World& world, const Measured& measured);

/// The tables of the worlds that an earlier edition has stored, with the columns of that edition.
results::FinishedFiles files_of_edition(std::uint64_t edition, const Plan& plan,
                                        const results::ResultsFolder& folder,
                                        const std::vector<std::size_t>& missing);

}  // namespace flatline::sweep
