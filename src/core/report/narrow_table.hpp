#pragma once
// A table for a terminal of a given width.

#include <cstddef>
#include <string>
#include <vector>

#include "columns.hpp"

namespace flatline::report {

/// The columns after `indent` blanks, in at most `width` columns. It takes the first of these
/// forms that fits: as they are; with headings on several lines; with long cells on several lines;
/// with the sentences of the last column below their row; with one line for each cell.
std::string narrow_table(const std::vector<Column>& columns, bool with_headings, std::size_t indent,
                         std::size_t width);

}  // namespace flatline::report
