// The tables of a grid as HTML and as SVG.

#include <algorithm>

#include "base/layout.hpp"
#include "report/charts/grid_tables.hpp"

namespace flatline::report {
namespace {

// Keeps a number on the same line as its unit.
std::string with_whole_units(const std::string& text) {
  constexpr std::size_t kLongestUnit = 4;  // " min"
  const std::size_t last = text.rfind(' ');
  if (last == std::string::npos || last == 0 || text[last - 1] < '0' || text[last - 1] > '9' ||
      text.size() - last > kLongestUnit)
    return escaped(text);
  const std::size_t number = text.rfind(' ', last - 1) + 1;
  return escaped(text.substr(0, number)) + "<span class=\"whole\">" + escaped(text.substr(number)) +
         "</span>";
}

std::string grid_cell_html(const GridCell& cell, const std::string& tag, const std::string& scope) {
  const std::string css = cell.css + (cell.is_choice ? " choice" : "");
  return "<" + tag + (scope.empty() ? "" : " scope=\"" + scope + "\"") +
         (css.empty() ? "" : " class=\"" + css + "\"") +
         (cell.tip.empty() ? "" : " title=\"" + escaped(cell.tip) + "\"") + ">" +
         with_whole_units(cell.text) +
         (cell.below.empty() ? "" : " <small>" + with_whole_units(cell.below) + "</small>") + "</" +
         tag + ">";
}

constexpr double kCellHeight = 40, kCellMargin = 16, kTableTitle = 34;

std::vector<double> column_widths(const GridTable& table) {
  std::vector<double> widths(table.rows.front().size(), 0);
  for (const std::vector<GridCell>& row : table.rows) {
    for (std::size_t c = 0; c < row.size(); ++c)
      widths[c] = std::max({widths[c], label_width(row[c].text) + kCellMargin,
                            label_width(row[c].below) + kCellMargin});
  }
  return widths;
}

void draw_grid_table(Svg& svg, const GridTable& table, double top) {
  svg.text({kCellMargin, top + kTableTitle - 10}, table.title, "head");
  const std::vector<double> widths = column_widths(table);
  Pixel at{0, top + kTableTitle};
  for (const std::vector<GridCell>& row : table.rows) {
    at.x = kCellMargin;
    for (std::size_t c = 0; c < row.size(); ++c) {
      const GridCell& cell = row[c];
      const double middle = at.x + widths[c] / 2;
      if (!cell.css.empty()) svg.rect(at, widths[c] - 2, kCellHeight - 2, cell.css, {}, cell.tip);
      if (cell.is_choice) svg.rect(at, widths[c] - 2, kCellHeight - 2, "ring");
      if (!cell.text.empty())
        svg.text({middle, at.y + (cell.below.empty() ? 23 : 16)}, cell.text, "entry",
                 Anchor::middle);
      if (!cell.below.empty()) svg.text({middle, at.y + 31}, cell.below, "tick", Anchor::middle);
      at.x += widths[c];
    }
    at.y += kCellHeight;
  }
}

}  // namespace

std::string grid_table_html(const GridTable& table) {
  std::string out =
      "<table class=\"grid\"><caption>" + escaped(table.title) + "</caption>\n<thead><tr>";
  for (const GridCell& cell : table.rows.front()) out += grid_cell_html(cell, "th", "col");
  out += "</tr></thead>\n<tbody>\n";
  for (std::size_t r = 1; r < table.rows.size(); ++r) {
    out += "<tr>" + grid_cell_html(table.rows[r].front(), "th", "row");
    for (std::size_t c = 1; c < table.rows[r].size(); ++c)
      out += grid_cell_html(table.rows[r][c], "td", "");
    out += "</tr>\n";
  }
  return out + "</tbody></table>\n";
}

Svg grid_tables_svg(const GridTables& tables, const std::string& title) {
  const auto height_of_table = [](const GridTable& table) {
    return kTableTitle + kCellHeight * static_cast<double>(table.rows.size());
  };
  double width = label_width(title, LabelRole::title) * 1.3, height = kCellMargin;
  for (const GridTable& table : tables.tables) {
    double own = 0;
    for (const double column : column_widths(table)) own += column;
    width = std::max({width, own, label_width(table.title, LabelRole::title)});
    height += height_of_table(table);
  }
  // The picture travels without its page, so it explains its own marks.
  constexpr double kLetterWidth = 7, kLineHeight = 16;
  const std::vector<std::string> caption =
      layout::lines_of(tables.caption, static_cast<std::size_t>(width / kLetterWidth));
  height += kLineHeight * static_cast<double>(caption.size());
  Svg svg(width + 2 * kCellMargin, height, title, tables.caption);
  double top = 0;
  for (const GridTable& table : tables.tables) {
    draw_grid_table(svg, table, top);
    top += height_of_table(table);
  }
  for (const std::string& line : caption) {
    top += kLineHeight;
    svg.text({kCellMargin, top}, line, "tick");
  }
  return svg;
}

}  // namespace flatline::report
