#pragma once
// The setting that the user runs: the scenario's first detector or protocol, without the axes.

#include <optional>
#include <string>
#include <vector>

#include "report/choice/conclusion.hpp"

namespace flatline::report {

/// A scenario in which flatline chose the detectors has none, nor has a fitted one or a product.
bool has_current(const Conclusion& conclusion);

/// Whether a listed setting is the current one.
bool is_current(const Conclusion& conclusion, const GridPoint& point);

/// The current setting with its name, but without figures. Empty unless the grid lacks it.
std::optional<UnlistedCurrent> unlisted_current(const Conclusion& conclusion);

/// The current setting with its figures, whether it is listed or not.
struct CurrentFigures {
  std::string name;
  GridPoint worst;                ///< Under all conditions.
  std::vector<GridPoint> points;  ///< One for each condition.
};
/// Empty if there is none, or if it was not measured. `grid` is that of the conclusion, or that of
/// another state of the same table.
std::optional<CurrentFigures> current_figures(const Conclusion& conclusion, const Grid& grid);

/// Whether the current setting meets the limits, although no listed one is proved to.
bool only_current_holds(const Conclusion& conclusion);

}  // namespace flatline::report
