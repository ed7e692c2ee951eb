#pragma once
// The curves and the heat map on the page of a results folder.

#include <string>
#include <vector>

#include "report/charts/grid_tables.hpp"
#include "report/html/page.hpp"

namespace flatline::report {

struct CurveSections {
  std::string main;  ///< One panel that fits on the first screen.
  std::string others;
  std::string main_file;  ///< The one panel that goes with a note.
};

/// Adds the charts to `files`. `headline` is that of the answer.
CurveSections curve_sections(const Report& report, const Curves& curves,
                             const std::string& headline, std::vector<Chart>& files);

std::string tables_html(const Grid& grid, const GridTables& tables, const std::string& id,
                        const std::string& heading);

}  // namespace flatline::report
