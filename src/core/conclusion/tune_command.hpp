#pragma once
// The command that lets `tune` search where the grid of a sweep has no value.

#include <string>
#include <vector>

#include "flatline/scenario/target.hpp"

namespace flatline::study {

/// From the command line that made the results in `folder`. It keeps what changed the scenario,
/// except for an axis of `dial`, and names the targets.
std::string tune_command(const std::string& made_by, const std::string& folder,
                         const std::string& dial, const std::vector<scenario::Target>& targets);

}  // namespace flatline::study
