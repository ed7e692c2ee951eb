#pragma once
// The setting that the user runs: the scenario's first detector or protocol, without the axes.

#include <optional>
#include <string>
#include <vector>

#include "conclusion/choice/decision.hpp"

namespace flatline::conclusion {

struct Conclusion;

struct Current {
  std::string name;
  std::optional<MeasuredSetting> worst = {};  ///< Under all conditions. Empty if not measured.
  std::vector<MeasuredSetting> points = {};   ///< One for each condition.
};

/// A scenario in which flatline chose the detectors has none, nor has a fitted one or a product.
bool has_current(const Decision& decision);

/// Whether a listed setting is the current one.
bool is_current(const Decision& decision, const MeasuredSetting& point);

/// What names the current setting. Empty unless the grid lacks it.
std::optional<Unlisted> unlisted_current(const Decision& decision);

/// The current setting with its figures, whether it is listed or not.
/// Empty if there is none, or if it was not measured. `grid` is that of the conclusion, or that of
/// another state of the same table.
std::optional<Current> current_figures(const Conclusion& conclusion, const Grid& grid);

/// Whether the current setting meets the limits, although no listed one is proved to.
bool only_current_holds(const Conclusion& conclusion);

}  // namespace flatline::conclusion
