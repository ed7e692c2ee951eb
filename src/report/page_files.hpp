#pragma once
// A page and its charts as the files of a folder.

#include <string>
#include <vector>

#include "charts.hpp"
#include "flatline/report/page_of_charts.hpp"
#include "flatline/results/own_files.hpp"

namespace flatline::report {

/// One SVG file for each chart that was drawn, and then report.html.
std::vector<results::OwnFile> files_of_page(const std::string& html,
                                            const std::vector<Chart>& charts);

/// The same for a page with these charts and those that it draws itself.
std::vector<results::OwnFile> page_files(const ChartPage& page, std::vector<Chart> charts);

}  // namespace flatline::report
