#pragma once
// How much worse each trouble may be before the chosen setting misses its targets.

#include <vector>

#include "conclusion/doubts.hpp"

namespace flatline::study {

/// The margins, tightest first. `worlds`: one for each condition, with the choice as its only cell.
/// REQUIRES: the choice meets the targets of `judging`, and there are some.
std::vector<report::Margin> margins_of(const report::Conclusion& conclusion,
                                       std::vector<sweep::World> worlds, const Judging& judging,
                                       const Effort& effort);

}  // namespace flatline::study
