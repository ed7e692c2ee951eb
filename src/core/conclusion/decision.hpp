// Judges simulated settings against the user's targets, and chooses the setting to recommend. The
// text, the HTML page, the JSON, the exit code and `tune` all use this conclusion.
#pragma once

#include <string>

#include "conclusion/doubts.hpp"
#include "conclusion/folder_estimate.hpp"
#include "flatline/sweep/plan.hpp"
#include "flatline/tune/conclusion.hpp"

namespace flatline::study {

/// Concludes from result rows in memory. REQUIRES: make_plan() made the plan. Throws Failure.
report::Conclusion conclude(const sweep::Plan& plan, const report::TableLots& cells,
                            const Judging& judging, const Effort& effort);
/// Concludes from a results folder. Without `effort` nothing is simulated, so the verdicts are
/// valid but the choice is not. Throws Failure.
report::Conclusion conclude(const FolderTable& table, const Judging& judging, const Effort* effort);

/// The same by the folder's own targets, with only the simulations that the choice needs.
report::Conclusion choice_in(FolderTable table, Effort effort = {});

/// Returns the cell (setting) that the folder's page shows. Without a page, it is the one that
/// headroom or late ties choose. Empty if the folder's tables alone decide the choice.
std::optional<std::int64_t> preferred_in(const std::string& folder, const Judging& judging);

/// Returns the summary below the table of results: how many settings meet the targets, and which.
Outcome outcome_of(const report::Conclusion& conclusion);

/// The KEY=VALUE arguments that select a cell. Empty if the names of a product are unknown.
std::optional<std::vector<std::string>> set_arguments_of(const sweep::Plan& plan, std::size_t cell,
                                                         const results::Manifest& manifest);

}  // namespace flatline::study
