#pragma once
// Shows a sweep's charts as HTML or SVG tables: a table for each panel, a column for each line.

#include <optional>
#include <string>
#include <vector>

#include "report/charts/curves.hpp"

namespace flatline::report {

struct GridCell {
  std::string text, below;
  std::string css = {};  ///< Its colour: "heat0" to "heat7", or "met".
  bool is_choice = false;
  std::string tip = {};
};

/// The first row and the first column are headings.
struct GridTable {
  std::string title;
  std::size_t condition = 0;
  std::vector<std::vector<GridCell>> rows;
};

struct GridTables {
  std::vector<GridTable> tables;
  std::string caption;
  bool has_all = true;  ///< No setting is left out.
};

/// One table for each panel, with the false alarms and the detection time at each value of the
/// dial.
GridTables setting_tables(const Curves& curves, const Conclusion& conclusion);

std::string grid_table_html(const GridTable& table);

/// Draws the tables one below the other. REQUIRES: there is a table.
Svg grid_tables_svg(const GridTables& tables, const std::string& title);

}  // namespace flatline::report
