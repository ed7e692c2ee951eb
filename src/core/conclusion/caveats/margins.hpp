#pragma once
// Finds how much more frequent or longer each fault may be before the choice misses its targets.

#include <vector>

#include "conclusion/conclusion.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// The tightest first. `worlds`: one for each condition, with the choice as its only cell.
/// REQUIRES: the question has targets, and the choice meets them.
std::vector<Margin> find_margins(const Conclusion& conclusion, std::vector<sweep::World> worlds,
                                 const Question& question, sweep::Budget& budget,
                                 const sweep::Control& control);

}  // namespace flatline::conclusion
