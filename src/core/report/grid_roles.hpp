#pragma once
// Finds which parameter of a grid is the dial, which makes lines and which make panels.

#include "flatline/report/grid.hpp"

namespace flatline::report {

/// Fills in the rounded values, the interval and the roles of each detector.
void assign_roles(Grid& grid, const Asked& asked);

/// "every 250 ms", "window 100".
std::string knob_name(const Grid& grid, std::size_t parameter, const GridValue& value);

/// Whether each condition has its own panels. One setting under several conditions has one panel.
bool has_panels_by_condition(const Grid& grid);

}  // namespace flatline::report
