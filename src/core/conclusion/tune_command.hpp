#pragma once
// The command that lets `tune` search where the grid of a sweep has no value.

#include <string>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "flatline/scenario/target.hpp"
#include "report/choice/grid_gap.hpp"

namespace flatline::study {

/// What makes `tune` try the values of a gap.
struct Opening {
  std::string option;
  std::string replaces = {};  ///< The name of an axis that must go, or `tune` would keep to it.
};

/// `tune` searches the dial of a detector, and that of a product. It tries any other key only as
/// listed, so the option then lists values. REQUIRES: the conclusion has a choice.
Opening opening_of(const report::Conclusion& conclusion, const report::GridGap& gap,
                   const std::vector<scenario::Axis>& axes);

/// From the command line that made the results in `folder`. It keeps what changed the scenario,
/// and names the targets.
std::string tune_command(const std::string& made_by, const std::string& folder,
                         const std::vector<scenario::Target>& targets, const Opening& opening);

}  // namespace flatline::study
