#pragma once
// Finds the one step after a sweep that changes its outcome.

#include <string>
#include <vector>

#include "conclusion/judging.hpp"
#include "report/choice/conclusion.hpp"
#include "study/folder_table.hpp"
#include "sweep/plan.hpp"

namespace flatline::study {

/// Sets Conclusion::next. `plan` is null if the results cannot be simulated again.
void add_next_step(report::Conclusion& conclusion, const sweep::Plan* plan, const Judging& judging);

/// For Conclusion::next_out: a folder beside this one, if its command has --out.
std::string next_out_of(const FolderTable& table);

/// The `tune` command that asks these targets of the recording behind a fitted scenario.
std::string tune_command(const scenario::Evidence& evidence,
                         const std::vector<scenario::Target>& targets);

}  // namespace flatline::study
