#pragma once
// The setting that the user runs: the scenario's first detector or protocol, without the axes.

#include <optional>
#include <string>
#include <vector>

#include "conclusion/choice/decision.hpp"

namespace flatline::conclusion {

/// Whether a listed setting is the current one. A scenario in which flatline chose the detectors
/// has none, nor has a fitted one or a product.
bool is_current(const Grid& grid, const MeasuredSetting& point);

/// Whether a setting has the scenario's own value of this parameter.
bool has_current_value(const Grid& grid, const MeasuredSetting& point, std::size_t parameter);

/// What names the current setting. Empty unless the grid lacks it.
std::optional<Unlisted> unlisted_current(const Decision& decision);

/// The current setting with its figures, whether it is listed or not.
/// Empty if there is none, or if it was not measured. `grid` is that of the decision, or that of
/// another state of the same table.
std::optional<Current> current_figures(const Decision& decision, const Grid& grid);

}  // namespace flatline::conclusion
