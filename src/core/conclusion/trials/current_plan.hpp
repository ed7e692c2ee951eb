#pragma once
// Plans and measures the current setting of a scenario: its first detector or protocol, without the
// axes that an operator sets, and under every condition. `check` and a sweep's answer share this.

#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/trials/findings.hpp"
#include "loading/loading.hpp"
#include "results/rows.hpp"
#include "sweep/execute.hpp"

namespace flatline::conclusion {

/// Whether several entries of `watch` work together. Otherwise they are alternatives. Throws
/// Failure.
bool is_one_system(const loading::LoadedScenario& loaded);

/// Narrows the scenario to that setting. A condition that `set` (KEY=VALUE) gives loses its axis.
/// `is_system` is what is_one_system() says. `notes` gets a sentence on whatever else is left out.
/// Throws Failure.
sweep::Plan plan_of_current(loading::LoadedScenario& loaded, bool is_system,
                            const std::vector<std::string>& set, std::vector<std::string>& notes);

/// The rows of such a plan.
std::expected<results::Rows, sweep::Skipped> rows_of_current(const sweep::Plan& plan,
                                                             const sweep::ExecuteOptions& options);

/// The current setting of a sweep. Empty unless the grid lacks it. It has no figures if it
/// cannot be simulated again, or if that would take too long.
std::optional<Current> current_of(const Decision& decision, const Question& question,
                                  Findings& findings, const sweep::Control& control);

}  // namespace flatline::conclusion
