// Facts for results without a plan: older folders, replays and a missing plug-in. Only this folder
// reads a stored scenario.
#pragma once

#include <string>
#include <vector>

#include "report/grid/grid.hpp"

namespace flatline::report {

/// Any text that is no scenario gives only the facts of the columns.
Facts stored_facts(const std::string& scenario_text, const std::vector<Parameter>& parameters);

/// The rate per second in "down to 1/year" or "down to 3/90d"; NaN if it has another form.
double rate_down_to(const std::string& text);

/// Choice::set from the columns of a point. Empty if a column only abbreviates its value.
std::optional<std::vector<std::string>> set_in_columns(const Grid& grid, const GridPoint& point);

}  // namespace flatline::report
