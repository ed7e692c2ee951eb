#pragma once
// A team's detection times come from crash experiments, and no longer run gives more of those. So
// the few settings that could become the choice get further experiments, until their time limit is
// decided. The tables of a results folder stay as they are.

#include "conclusion/doubts.hpp"
#include "results/table.hpp"
#include "study/folder_table.hpp"

namespace flatline::study {

/// The cell, the state and the new detection times of some rows of `cells`. Mostly there are none.
results::Table further_times(const sweep::Plan& plan, const results::Table& cells,
                             const Judging& judging, const Effort& effort);

/// Puts such times into the rows that they belong to. Returns whether there were any.
bool take_times(const results::Table& times, results::Table& cells);

/// Gives the table of a folder those times, which the folder keeps as a cache. Throws Failure.
void add_further_crashes(FolderTable& table, const Judging& judging, const Effort& effort);

}  // namespace flatline::study
