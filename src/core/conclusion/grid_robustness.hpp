#pragma once
// Headroom, groups and incidents for the choice in a grid.

#include <vector>

#include "conclusion/doubts.hpp"

namespace flatline::study {

/// Without targets, the choice is the fastest setting that keeps one false alarm a month.
Judging with_usual_limit(Judging judging);

/// Moves the choice to a setting with the headroom of `judging`, and sets Conclusion::robustness.
/// `plan` is null if the rows have none.
void add_robustness(report::Conclusion& conclusion, const sweep::Plan* plan, const Judging& judging,
                    const Effort& effort);

}  // namespace flatline::study
