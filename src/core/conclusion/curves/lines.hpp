#pragma once
// The lines of a grid, with the points that were measured between its listed settings. A line is
// the settings under one condition that differ in one parameter. curves.csv stores all of them.
// A point's `watched` counts only its own nodes.

#include <optional>
#include <string>
#include <vector>

#include "conclusion/choice/decision.hpp"

namespace flatline::conclusion {

inline constexpr const char* kCurvesFile = "curves.csv";

inline Estimate scaled_by(const Estimate& rate, double factor) {
  return {rate.mean * factor, rate.lo * factor, rate.hi * factor};
}

/// The monthly rate of a node that the grid judges: the worst group's, or else the average.
Estimate own_rate(const Grid& grid, const MeasuredSetting& point);

/// The lines with their listed settings alone. Empty for a run, a replay or a very large grid.
MeasuredLines listed_lines(const Decision& decision);

/// Sorts further points into a line. They need only `value`, `node_rate` and the figures of a
/// curve, and take the rest from their listed neighbours.
void add_points(const Grid& grid, const std::vector<MeasuredSetting>& more, MeasuredLine& line);

std::string curves_csv(const Grid& grid, const MeasuredLines& lines);

/// The lines in the folder's curves.csv. Only the listed ones if that file is of other rows.
MeasuredLines stored_lines(const std::string& folder, const Decision& decision);

/// The measured line through a listed setting, or null.
const MeasuredLine* measured_line(const MeasuredLines& lines, const MeasuredSetting& listed);

}  // namespace flatline::conclusion
