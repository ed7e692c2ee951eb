#pragma once
// Assigns a role to each parameter of a grid: the dial varies along a line, another parameter
// separates the lines, and the rest separate the panels.

#include "conclusion/grid/grid.hpp"
#include "flatline/base/shape.hpp"

namespace flatline::conclusion {

/// Fills in the rounded values, Grid::interval, and the roles of each detector's parameters.
void assign_roles(Grid& grid);

/// The value with all its digits, and its unit. GridValue::said may be rounded, so only charts use
/// it.
std::string exact_value(const Grid& grid, std::size_t parameter, const GridValue& value);

/// "every 250 ms", "window 100".
std::string knob_name(const Grid& grid, std::size_t parameter, const GridValue& value,
                      bool is_exact = true);

/// Whether two settings lie on one line. A parameter that "where" ties to the dial varies along it.
bool share_line(const Grid& grid, const MeasuredSetting& a, const MeasuredSetting& b);

/// The settings on the line of one, each with its worst figures, by their rising dial.
std::vector<MeasuredSetting> settings_on_line(const Grid& grid, const MeasuredSetting& own);

/// The part that the protocols give to the key of a column. A detector's key has none.
Tunes part_of(const Grid& grid, std::size_t parameter);

/// The column that says how often the nodes of this setting send, if there is one.
std::optional<std::size_t> interval_of(const Grid& grid, const MeasuredSetting& point);

}  // namespace flatline::conclusion
