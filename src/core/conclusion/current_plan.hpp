#pragma once
// Plans and measures the current setting of a scenario: its first detector or protocol, without the
// axes that an operator sets, and under every condition. `check` and a sweep's answer share this.

#include <optional>
#include <string>
#include <vector>

#include "conclusion/judging.hpp"
#include "results/table.hpp"
#include "study/loading.hpp"
#include "sweep/execute.hpp"

namespace flatline::study {

/// Whether several entries of `watch` work together. Otherwise they are alternatives. Throws
/// Failure.
bool is_one_system(const LoadedScenario& loaded);

/// Narrows the scenario to that setting. A condition that `set` (KEY=VALUE) gives loses its axis.
/// `notes` gets a sentence on whatever else is left out. Throws Failure.
sweep::Plan plan_of_current(LoadedScenario& loaded, const std::vector<std::string>& set,
                            std::vector<std::string>& notes);

/// The rows of such a plan. Empty if the work is stopped.
std::optional<results::Table> rows_of_current(const sweep::Plan& plan, const Judging& judging,
                                              const sweep::ExecuteOptions& options);

}  // namespace flatline::study
