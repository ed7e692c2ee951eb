#pragma once
// The command that lets `tune` search where the grid of a sweep has no value.

#include <string>
#include <vector>

#include "flatline/scenario/target.hpp"
#include "report/grid_gap.hpp"

namespace flatline::study {

/// From the command line that made the results in `folder`. It keeps what changed the scenario,
/// except for an axis of `dial`, and names the targets. `search` is the option that opens the grid.
std::string tune_command(const std::string& made_by, const std::string& folder,
                         const std::string& dial, const std::vector<scenario::Target>& targets,
                         const std::string& search);

/// The option that lets `tune` try the values of a gap. It cannot search between values of `fall`
/// or of a ping's wait, so these are listed.
std::string search_option(const report::Parameter& dial, const std::string& axis,
                          const report::GridGap& gap);

}  // namespace flatline::study
