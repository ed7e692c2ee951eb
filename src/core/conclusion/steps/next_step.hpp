#pragma once
// Finds the one step after a sweep that changes its outcome.

#include <optional>
#include <string>
#include <vector>

#include "conclusion/conclusion.hpp"

namespace flatline::conclusion {

/// By the decision, its caveats, and the values that are not listed.
std::optional<NextStep> next_step(const Conclusion& conclusion, const Question& question);

/// The options that list such a setting.
std::vector<std::string> axis_options(const MeasuredSetting& unlisted);

/// For Conclusion::to_decide.
std::optional<WayToDecide> way_to_decide(const Conclusion& conclusion, const Question& question);

/// The option and the value that ask for a target, with a limit that is `times` as high.
std::vector<std::string> option_for(const scenario::Target& target, double times = 1);

}  // namespace flatline::conclusion
