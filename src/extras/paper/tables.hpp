#pragma once
// Formats the data points of a paper's figure as CSV, as a readable table and as LaTeX.

#include <string>

#include "paper/points.hpp"
#include "report/html/page_of_charts.hpp"
#include "results/table.hpp"

namespace flatline::study {

/// figure.csv: every point, with both detection times and its formulas.
results::Table data_of(const PaperPoints& all, const FigureRequest& request);

/// The table for a paper, with as many rows as fit on a page. Its note says if rows are omitted.
report::PageTable table_of(const PaperPoints& all);

/// A LaTeX tabular that needs no package. The table's lead and note become \flatlinecaption.
std::string table_tex(const report::PageTable& table);

}  // namespace flatline::study
