#pragma once
// Prints the table of results (cells.csv) as plain text that fits the width of a terminal.

#include <cstddef>

#include "report/terms.hpp"
#include "report/text/text.hpp"

namespace flatline::report {

/// print_rows_of() as plain text in `width` columns. A table that is too wide keeps every row, but
/// only its main columns.
Result<Facts> print_fitted_rows(const conclusion::MeasuredTable& input,
                                const std::function<void(std::string_view)>& print,
                                std::size_t width);

/// The rows of cells.csv as an aligned table, as plain text or Markdown. It reads them up to three
/// times, and hands each piece of text to print(). Returns the facts whose words it has used.
Result<Facts> print_rows_of(const conclusion::MeasuredTable& input,
                            const std::function<void(std::string_view)>& print, TableStyle style);

}  // namespace flatline::report
