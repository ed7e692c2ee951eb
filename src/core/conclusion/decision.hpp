// Judges simulated settings against the user's targets, and chooses the setting to recommend. The
// text, the HTML page, the JSON, the exit code and `tune` all use this conclusion.
#pragma once

#include <string>

#include "conclusion/conclusion.hpp"
#include "conclusion/doubts.hpp"
#include "study/folder_table.hpp"
#include "sweep/plan.hpp"

namespace flatline::study {

/// Concludes from result rows in memory. REQUIRES: make_plan() made the plan. Throws Failure.
report::Conclusion conclude(const sweep::Plan& plan, const report::TableLots& cells,
                            const Judging& judging, const Effort& effort);
/// Concludes from a results folder. Without `effort` nothing is simulated, so the verdicts are
/// valid but the choice is not. Throws Failure.
report::Conclusion conclude(const FolderTable& table, const Judging& judging, const Effort* effort);

/// What the caller of whole_conclusion() learns on the way. Each may be empty.
struct Onlooker {
  /// A step begins, which takes about this share of the work that is left.
  std::function<void(double share, const std::string& what)> on_step;
  std::function<void(const report::Conclusion&)> on_choice;  ///< The choice is final.
  std::function<void(const report::Conclusion&)> on_screen;  ///< Only the page needs more.
};

/// The choice, and then all that a page adds without changing a verdict: curves, values that are
/// not listed, and margins. The folder keeps what that has found. Throws Failure.
report::Conclusion whole_conclusion(const FolderTable& table, const Judging& judging, Effort effort,
                                    const Onlooker& onlooker);

/// The conclusion by the folder's own targets, with only the simulations that the choice needs.
report::Conclusion choice_in(FolderTable table, Effort effort = {});

/// Returns the cell (setting) that the folder's page shows. Without a page, it is the one that
/// headroom chooses. Empty if the folder's tables alone decide the choice.
std::optional<std::int64_t> preferred_in(const std::string& folder, const Judging& judging);

/// The KEY=VALUE arguments that select a cell. Empty if the names of a product are unknown.
std::optional<std::vector<std::string>> set_arguments_of(const sweep::Plan& plan, std::size_t cell,
                                                         const results::Manifest& manifest);

}  // namespace flatline::study
