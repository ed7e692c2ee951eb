#pragma once
// Fits a table to the width of a terminal.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "report/html/page_of_charts.hpp"
#include "report/text/columns.hpp"

namespace flatline::report {

/// What a table is for. This decides its margin, and how it first tries to save room.
enum class TableKind : std::uint8_t {
  at_edge,   ///< The whole output. It has no margin, and no headings if it has two columns.
  indented,  ///< One part of a longer text.
  answer,    ///< Keeps each row on one line, and folds its headings onto at most four lines.
  summary    ///< Folds the names in its first column, and drops those that are not needed.
};

/// The last column of a summary folds down to this width.
inline constexpr std::size_t kLeastForTags = 11;

/// The table's headings and rows in at most `width` columns. In an answer and in a summary, a
/// marked row begins with "> ".
///
/// If the form of its kind is too wide, the table takes the first of these forms that fits:
/// folded headings, folded cells, the last column's sentences below their rows, one line per cell.
std::string fitted_table(const PageTable& table, TableKind kind, std::size_t width);

/// The columns of a table. The heading of the first grouped column begins with the group's name.
std::vector<Column> columns_with_group(const PageTable& table);

bool is_marked(const PageTable& table, std::size_t row);

/// The width of the longest line of a heading.
std::size_t heading_width(const std::string& heading);

/// Shortens "cluster.check.timeout" to "...timeout", for a heading.
std::string last_part(const std::string& name);

/// Like layout::lines_of(), but it also breaks a word that is longer than a line.
std::vector<std::string> lines_within(const std::string& text, std::size_t width);

}  // namespace flatline::report
