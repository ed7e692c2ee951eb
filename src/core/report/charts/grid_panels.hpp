#pragma once
// Lays the settings of a grid out as the panels and lines of a chart.

#include <optional>
#include <string>
#include <vector>

#include "report/terms.hpp"

namespace flatline::report {

/// Settings that differ only in the dial, in ascending order, or a single setting without a dial.
struct GridLine {
  std::string name;  ///< "every 250 ms"; empty if a panel has just this line.
  std::vector<const MeasuredSetting*> points;
};

struct GridPanel {
  std::string title;  ///< "Fixed timeout"
  /// Empty if the panel collects settings that have no dial.
  std::optional<std::size_t> detector;
  std::vector<GridLine> lines;  ///< By rising interval.
};

/// The panels of one condition. If the grid has a single setting, condition 0 gets the points of
/// all conditions, and the others get none. REQUIRES: the grid outlives the result.
std::vector<GridPanel> panels_of(const Grid& grid, std::size_t condition);

/// "Fixed timeout", "Phi (exponential)", or the label that the scenario gives.
std::string detector_title(const GridDetector& detector);

/// The same where it stands beside the other detectors: "Phi", "All-to-all with phi", "SWIM".
std::string contender_name(const Grid& grid, std::size_t detector);

/// Whether each condition has its own panels. A single setting under several conditions has just
/// one panel.
bool has_panels_by_condition(const Grid& grid);

}  // namespace flatline::report
