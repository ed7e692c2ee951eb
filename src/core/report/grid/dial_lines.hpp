#pragma once
// The lines of a grid, with the points that were measured between its listed settings. A line is
// the settings under one condition that differ in one dial. curves.csv stores all of them.
// A point's `monthly` is the average of its own nodes, and `at.watched` counts only those.

#include <optional>
#include <string>
#include <vector>

#include "report/choice/conclusion.hpp"

namespace flatline::report {

inline constexpr const char* kCurvesFile = "curves.csv";

/// Interpolates `of` linearly between points, and keeps it constant beyond their ends.
template <typename Of>
double interpolated(const std::vector<DialPoint>& points, double value, const Of& of) {
  std::size_t next = 0;
  while (next + 1 < points.size() && points[next].value < value) ++next;
  if (next == 0 || points[next].value <= value) return of(points[next]);
  const DialPoint &a = points[next - 1], &b = points[next];
  return of(a) + (of(b) - of(a)) * (value - a.value) / (b.value - a.value);
}

inline Estimate scaled_by(const Estimate& rate, double factor) {
  return {rate.mean * factor, rate.lo * factor, rate.hi * factor};
}

/// The monthly rate of a node that the grid judges: the worst group's, or else the average.
Estimate own_rate(const Grid& grid, const DialPoint& point);

/// The lines with their listed settings alone. Empty for a run, a replay or a very large grid.
DialLines listed_lines(const Conclusion& conclusion);

/// Sorts further points into a line, and gives them their places in the units of the grid.
void add_points(const Grid& grid, std::vector<DialPoint> more, DialLine& line);

std::string curves_csv(const Grid& grid, const DialLines& lines);

/// The lines in the folder's curves.csv. Only the listed ones if that file is of other rows.
DialLines stored_lines(const std::string& folder, const Conclusion& conclusion);

/// Names the setting that has this value of the line's dial. REQUIRES: the line has a dial.
std::string setting_name_at(Grid grid, const DialLine& line, double value);

/// The measured line through a listed setting, or null.
const DialLine* measured_line(const DialLines& lines, const GridPoint& listed);

}  // namespace flatline::report
