// Builds the figures (SVG and LaTeX) and the tables for a paper from results folders.
#include "paper/figure.hpp"

#include <algorithm>
#include <fstream>

#include "base/failure.hpp"
#include "paper/curves.hpp"
#include "paper/panels.hpp"
#include "paper/tables.hpp"
#include "recordings/many_traces.hpp"
#include "report/charts/grid_panels.hpp"
#include "results/store.hpp"

namespace flatline::study {
namespace {

// A replay's table of wins, with the detectors named as in the figure.
std::optional<report::PageTable> wins_in(const std::string& folder, const PaperPoints& all) {
  const auto text = results::read_file(folder + "/" + kWinsFile);
  if (!text.ok()) return std::nullopt;
  report::PageTable table = wins_of(value_or_fail(results::read_csv(text.value()), kInputOutput));
  // Row i and column i + 1 belong to the same detector.
  for (std::size_t i = table.rows.size(); i-- > 0;) {
    const auto own = std::find_if(all.detectors.begin(), all.detectors.end(),
                                  [&](const auto& one) { return one.label == table.rows[i][0]; });
    if (own != all.detectors.end()) {
      table.rows[i][0] = table.columns[i + 1] = own->name;
      continue;
    }
    const auto place = static_cast<std::ptrdiff_t>(i);
    table.rows.erase(table.rows.begin() + place);
    table.columns.erase(table.columns.begin() + place + 1);
    for (std::vector<std::string>& row : table.rows) row.erase(row.begin() + place + 1);
  }
  if (table.rows.size() < 2) return std::nullopt;
  return table;
}

}  // namespace

report::Answer figures_of(const FigureRequest& request) {
  const PaperPoints all = points_of(request);
  report::Answer answer;
  answer.remarks = all.remarks;
  const std::vector<report::Figure> figures = panels_of(all, request, answer.remarks);
  answer.files = curve_files(all, request);
  for (std::size_t i = 0; i < figures.size(); ++i) {
    const std::string name = i == 0 ? "figure" : "figure-" + std::to_string(i + 1);
    answer.files.push_back({name + ".svg", report::figure_svg(figures[i])});
    answer.files.push_back({name + ".tex", report::figure_tex(figures[i])});
  }
  answer.rows = data_of(all, request);
  answer.files.push_back({"figure.csv", results::write_csv(answer.rows)});
  answer.page.tables = {table_of(all)};
  answer.files.push_back({"table.tex", table_tex(answer.page.tables.front())});
  if (const auto wins = wins_in(request.folders.front(), all)) {
    answer.page.tables.push_back(*wins);
    answer.files.push_back({"wins.tex", table_tex(*wins)});
  }
  return answer;
}

bool is_made_by_figure(const std::string& path) {
  std::ifstream file(path);
  std::string line;
  std::getline(file, line);
  return line.find("Made by flatline figure") != std::string::npos ||
         line.starts_with("folder,cell,condition,");
}

bool is_figure_file(const std::string& name) {
  if (name == "figure.csv" || name == "table.tex" || name == "wins.tex") return true;
  // Both words have six letters.
  if (!name.starts_with("figure") && !name.starts_with("curves")) return false;
  const std::size_t end = name.substr(6, 1) == "-" ? name.find_first_not_of("0123456789", 7) : 6;
  return end < name.size() && (name.substr(end) == ".svg" || name.substr(end) == ".tex");
}

}  // namespace flatline::study
