#pragma once
// Points as tables: for scripts, for people and for LaTeX.

#include <string>

#include "flatline/report/page_of_charts.hpp"
#include "flatline/results/table.hpp"
#include "paper/points.hpp"

namespace flatline::study {

/// figure.csv: every point, with both detection times and its formulas.
results::Table data_of(const PaperPoints& all, const FigureRequest& request);

/// As many rows as a page holds. Its note says if there are more.
report::PageTable table_of(const PaperPoints& all);

/// A tabular that needs no package. Its lead and note become \flatlinecaption.
std::string table_tex(const report::PageTable& table);

}  // namespace flatline::study
