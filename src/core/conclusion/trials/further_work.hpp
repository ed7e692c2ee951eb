#pragma once
// The few settings that could become the choice get further simulations, until their verdict is
// decided. The tables of a results folder stay as they are.

#include <vector>

#include "conclusion/table/table.hpp"
#include "conclusion/verdict/question.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// The table with those figures, which its folder keeps as a cache. Mostly it needs none, and then
/// reports no progress. Throws Failure.
MeasuredTable with_further_work(MeasuredTable table, const Question& question,
                                const sweep::Control& control);

// Its two parts. Each gives rows with a cell, a state and its own measures.

/// False alarms, if flatline has chosen the duration.
std::vector<results::Row> further_rates(const MeasuredTable& table, const Question& question,
                                        const sweep::Control& control);
/// A team's detection times come from crash experiments, and no longer run gives more of those.
std::vector<results::Row> further_times(const MeasuredTable& table, const Question& question,
                                        const sweep::Control& control);

/// The table with the figures of such rows, where they are more precise.
MeasuredTable with_figures(MeasuredTable table, const std::vector<results::Row>& found);

}  // namespace flatline::conclusion
