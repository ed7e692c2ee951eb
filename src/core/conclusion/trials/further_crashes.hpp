#pragma once
// A team's detection times come from crash experiments, and no longer run gives more of those. So
// the few settings that could become the choice get further experiments, until their time limit is
// decided. The tables of a results folder stay as they are.

#include "conclusion/table/table.hpp"
#include "conclusion/verdict/question.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// The table with those times, which its folder keeps as a cache. Mostly it needs none, and then
/// reports no progress. Throws Failure.
MeasuredTable with_further_crashes(MeasuredTable table, const Question& question,
                                   const sweep::Control& control);

}  // namespace flatline::conclusion
