#pragma once
// Prints the table of results (cells.csv) as plain text that fits the width of a terminal.

#include <cstddef>

#include "report/input/facts.hpp"

namespace flatline::report {

/// print_rows_of() as plain text in `width` columns. A table that is too wide keeps every row, but
/// only its main columns.
Result<Facts> print_fitted_rows(const GridInput& input,
                                const std::function<void(std::string_view)>& print,
                                std::size_t width);

}  // namespace flatline::report
