#pragma once
// Finds the one step after a sweep that changes its outcome.

#include <string>
#include <vector>

#include "conclusion/judging.hpp"
#include "report/choice/conclusion.hpp"
#include "sweep/plan.hpp"

namespace flatline::study {

/// Sets Conclusion::next. `plan` is null if the results cannot be simulated again.
void add_next_step(report::Conclusion& conclusion, const sweep::Plan* plan, const Judging& judging);

/// The `tune` command that asks these targets of the recording behind a fitted scenario.
std::string tune_command(const scenario::Evidence& evidence,
                         const std::vector<scenario::Target>& targets);

}  // namespace flatline::study
