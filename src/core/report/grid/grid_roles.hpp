#pragma once
// Assigns a role to each parameter of a grid: the dial varies along a line, another parameter
// separates the lines, and the rest separate the panels.

#include "flatline/report/grid.hpp"

namespace flatline::report {

/// Fills in the rounded values, Grid::interval, and the roles of each detector's parameters.
void assign_roles(Grid& grid, const Asked& asked);

/// "every 250 ms", "window 100".
std::string knob_name(const Grid& grid, std::size_t parameter, const GridValue& value);

/// Whether each condition has its own panels. A single setting under several conditions has just
/// one panel.
bool has_panels_by_condition(const Grid& grid);

}  // namespace flatline::report
