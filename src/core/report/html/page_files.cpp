// Writes report.html and one SVG file for each of its charts.
#include "report/html/page_files.hpp"

#include <algorithm>
#include <set>

#include "flatline/base/check.hpp"

namespace flatline::report {
namespace {

bool is_plain_svg_name(std::string_view file) {
  constexpr std::string_view kEnd = ".svg";
  if (file.size() <= kEnd.size() || !file.ends_with(kEnd)) return false;
  file.remove_suffix(kEnd.size());
  return std::ranges::all_of(file, [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '-';
  });
}

}  // namespace

std::vector<results::OwnFile> files_of_page(const std::string& html,
                                            const std::vector<Chart>& charts) {
  std::vector<results::OwnFile> files;
  std::set<std::string> names;
  for (const Chart& chart : charts) {
    FLATLINE_CHECK(is_plain_svg_name(chart.file), "a chart's file is a plain name in .svg");
    FLATLINE_CHECK(names.insert(chart.file).second, "each chart has a file of its own");
    // The page has each chart inside, so it does not depend on these files.
    if (chart.svg) files.push_back({chart.file, chart.svg->file_text(), true});
  }
  // The page comes last, so that its charts are there when it appears.
  files.push_back({kPageFile, results::sealed(html, results::Comments::html)});
  return files;
}

Result<WrittenPage> write_page_files(const std::string& folder,
                                     const std::vector<results::OwnFile>& files) {
  const auto written = results::OwnFiles(folder, "report").replace(files);
  if (!written) return written.problems();
  const std::vector<std::string>& paths = written.value().paths;
  std::vector<std::string> charts = paths;
  std::erase_if(charts, [](const std::string& path) { return !path.ends_with(".svg"); });
  return WrittenPage{paths.back(), std::move(charts), written.value()};
}

}  // namespace flatline::report
