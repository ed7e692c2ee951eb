// Draws the curves of a results folder's page as figures for a paper.
#include "paper/curves.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "base/failure.hpp"
#include "conclusion/conclusion.hpp"
#include "conclusion/other_states.hpp"
#include "conclusion/table/table.hpp"
#include "report/print/printed_curves.hpp"

namespace flatline::study {
namespace {

// The conclusion of one folder, from the cells that --only selects.
conclusion::Conclusion conclusion_among(const PaperPoints& all, const FigureRequest& request,
                                        std::size_t folder) {
  std::set<std::int64_t> cells;
  for (const PaperPoint& point : all.points) {
    if (point.folder == folder) cells.insert(point.cell);
  }
  conclusion::MeasuredTable input = conclusion::table_of_folder(request.folders[folder]);
  input.cells = [cells, batches = input.cells](const results::UseLot& use) {
    return batches([&](const results::Table& batch) {
      results::Table kept = batch;
      std::erase_if(kept.rows, [&](const std::vector<results::Cell>& row) {
        const auto* cell = std::get_if<std::int64_t>(&row.front());
        return cell == nullptr || !cells.contains(*cell);
      });
      return use(kept);
    });
  };
  return as_shown(std::move(input), request.shown_in(request.folders[folder]));
}

void rename_parts(conclusion::Grid& grid, const FigureRequest& request) {
  for (const auto& [name, text] : request.names) {
    for (conclusion::GridDetector& detector : grid.detectors) {
      if (detector.name == name) detector.name = text;
    }
    for (std::size_t i = 0; i < grid.condition_keys.size(); ++i) {
      if (grid.condition_keys[i] == name || grid.conditions[i] == name) grid.conditions[i] = text;
    }
  }
}

}  // namespace

std::vector<report::SideFile> curve_files(const PaperPoints& all, const FigureRequest& request) {
  std::vector<report::SideFile> out;
  for (std::size_t folder = 0; folder < request.folders.size(); ++folder) {
    conclusion::Conclusion conclusion = conclusion_among(all, request, folder);
    conclusion.curves.lines = all.lines[folder];
    std::optional<conclusion::Grid> of_state;
    if (!request.state.empty() && request.state != conclusion.grid.state)
      of_state = value_or_fail(grid_of_state(conclusion, request.state), kInputOutput);
    conclusion::Grid& grid = of_state ? *of_state : conclusion.grid;
    if (!conclusion::has_lines(grid) &&
        std::ranges::none_of(conclusion.curves.lines, &conclusion::MeasuredLine::is_measured))
      continue;
    rename_parts(grid, request);
    for (const report::PrintedCurves& figure :
         report::print_curves(grid, conclusion, request.is_wide, request.has_bands)) {
      const std::string name =
          out.empty() ? "curves" : "curves-" + std::to_string(out.size() / 2 + 1);
      out.push_back({name + ".svg", figure.svg});
      out.push_back({name + ".tex", figure.tex});
    }
  }
  return out;
}

}  // namespace flatline::study
