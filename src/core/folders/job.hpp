#pragma once
// Measures a plan into the results folder that was claimed for it.

#include "folders/results_folder.hpp"
#include "sweep/execute.hpp"

namespace flatline::folders {

struct Job {
  sweep::Plan plan;
  results::ResultsFolder folder;
  MadeBy made_by;
  sweep::ExecuteOptions options;
};

/// Simulates what the folder lacks, or a shard's part of that, and saves each world as it is done.
/// Throws Failure, which says how to go on.
sweep::Executed simulate(const Job& job);

/// The same, and then writes the tables. REQUIRES: the job is no shard's.
void complete(const Job& job);

}  // namespace flatline::folders
