#pragma once
// The command that lets `tune` search where the grid of a sweep has no value.

#include <string>
#include <vector>

#include "conclusion/doubts.hpp"
#include "flatline/scenario/target.hpp"
#include "report/choice/grid_gap.hpp"

namespace flatline::study {

/// It keeps what changed the scenario, and names the targets. `tune` searches the dial of a
/// detector, and that of a product. It tries any other key only as listed, so the command then
/// lists values. Empty if the scenario takes no value in the gap. REQUIRES: the conclusion has a
/// choice.
std::string tune_command(ScenarioOrigin origin, const sweep::Plan& plan,
                         const report::Conclusion& conclusion, const report::GridGap& gap,
                         const std::vector<scenario::Target>& targets);

}  // namespace flatline::study
