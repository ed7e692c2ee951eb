#pragma once
// Writes the HTML report and its charts into a folder, as report.html and SVG files.

#include <string>
#include <vector>

#include "report/charts/charts.hpp"
#include "report/html/page_of_charts.hpp"
#include "results/own_files.hpp"

namespace flatline::report {

/// One SVG file for each chart that was drawn, and then report.html.
std::vector<results::OwnFile> files_of_page(const std::string& html,
                                            const std::vector<Chart>& charts);

/// Writes the files. The folder must exist.
Result<WrittenPage> write_page_files(const std::string& folder,
                                     const std::vector<results::OwnFile>& files);

}  // namespace flatline::report
