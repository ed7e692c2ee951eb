// Provides the style sheets and the script that the build embeds for HTML pages.
#include "report/html/page_assets.hpp"

#include <span>
#include <sstream>
#include <string>

#include "base/built_in.hpp"

namespace flatline::report {

std::span<const BuiltInFile> embedded_files();

namespace {

std::string without_jsdoc(std::string_view script) {
  std::istringstream lines{std::string(script)};
  std::string out;
  for (std::string line; std::getline(lines, line);) {
    const std::size_t first = line.find_first_not_of(' ');
    if (first != std::string::npos && line.compare(first, 3, "/**") == 0) continue;
    out.append(out.empty() ? "" : "\n").append(line);
  }
  return out;
}

}  // namespace

std::string_view page_css() {
  return built_in_bytes(embedded_files(), "page.css");
}

std::string_view chart_css() {
  return built_in_bytes(embedded_files(), "chart.css");
}

std::string_view page_script() {
  static const std::string kScript =
      without_jsdoc(built_in_bytes(embedded_files(), "explorer.js")) + "\n" +
      without_jsdoc(built_in_bytes(embedded_files(), "page.js"));
  return kScript;
}

}  // namespace flatline::report
