// The one decision on the rows of a plan. Text, page, JSON, the exit code and `tune` all read it.
#pragma once

#include <string>

#include "conclusion/doubts.hpp"
#include "flatline/sweep/plan.hpp"
#include "flatline/tune/conclusion.hpp"

namespace flatline::study {

/// Of rows in memory. REQUIRES: make_plan() made the plan. Throws Failure.
report::Conclusion conclude(const sweep::Plan& plan, const report::TableLots& cells,
                            const Judging& judging, const Effort& effort);
/// Of a results folder. `plan` is null if it is unknown. Without `effort` nothing is simulated, so
/// only the verdicts count, not the choice. Throws Failure.
report::Conclusion conclude(const std::string& folder, const sweep::Plan* plan,
                            const Judging& judging, const Effort* effort);

/// The cell that headroom or late ties choose in a results folder. Empty if its rows decide alone.
std::optional<std::int64_t> preferred_in(const std::string& folder, const Judging& judging);

/// What stands below a table of all rows.
Outcome outcome_of(const report::Conclusion& conclusion);

}  // namespace flatline::study
