#pragma once
// Adds checks to run, sweep and replay for a detector that is an external program (--program), such
// as whether it still answers as it did for the stored results.

#include <string>
#include <vector>

#include "cli/core/simulation.hpp"
#include "results/program_records.hpp"
#include "results/store.hpp"

namespace flatline::cli {

/// Throws Failure(kUsage) if the scenario has a program that --program has not named.
void require_programs(const scenario::Scenario& scenario);

/// Asks each program for a sample of the plan's heartbeats. Its answers tell it from another
/// program, before any folder is chosen. The run itself has this `share` of the plan to do.
std::vector<results::ProgramRecord> sample_programs(const sweep::Plan& plan, double share);

/// The plug-ins and the programs, as digest_of() takes them.
std::vector<LoadedPlugin> with_answers(std::vector<LoadedPlugin> plugins,
                                       const std::vector<results::ProgramRecord>& programs);

/// Throws Failure(kInputOutput) if the folder has the same plan with other answers.
void require_same_answers(const std::string& folder, const sweep::Plan& plan,
                          const std::vector<results::ProgramRecord>& programs);

/// A sample cannot show every change of a program. So this simulates a finished plan again, and
/// throws Failure(kInputOutput) if other rows come out.
void require_same_rows(const std::string& folder, const sweep::Plan& plan,
                       const Simulation& simulation, bool quiet);

/// Writes programs.json, unless there is no program.
void keep_programs(const results::ResultsFolder& folder,
                   const std::vector<results::ProgramRecord>& programs);

/// Whether a folder that was just claimed holds no earlier work.
bool is_untouched(const std::string& folder);
/// Removes all that a run has put into such a folder.
void discard_run(const std::string& folder, const sweep::Plan& plan);

}  // namespace flatline::cli
