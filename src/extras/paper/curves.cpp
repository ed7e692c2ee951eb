// Draws the curves of a results folder's page as figures for a paper.
#include "paper/curves.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "report/choice/conclusion.hpp"
#include "report/print/printed_curves.hpp"
#include "study/dial.hpp"
#include "study/failure.hpp"
#include "study/folder_table.hpp"

namespace flatline::study {
namespace {

// The conclusion of one folder, from the cells that --only selects.
report::Conclusion conclusion_among(const PaperPoints& all, const FigureRequest& request,
                                    std::size_t folder) {
  std::set<std::int64_t> cells;
  for (const PaperPoint& point : all.points) {
    if (point.folder == folder) cells.insert(point.cell);
  }
  report::GridInput input = table_of_folder(request.folders[folder]).input;
  input.cells = [cells, batches = input.cells](const report::UseLot& use) {
    return batches([&](const results::Table& batch) {
      results::Table kept = batch;
      std::erase_if(kept.rows, [&](const std::vector<results::Cell>& row) {
        const auto* cell = std::get_if<std::int64_t>(&row.front());
        return cell == nullptr || !cells.contains(*cell);
      });
      return use(kept);
    });
  };
  const report::Asked asked = asked_in(request, request.folders[folder]);
  report::Conclusion c = value_or_fail(report::conclude(std::move(input), asked), kInputOutput);
  // The page may have had other targets, or more crash experiments.
  for (const report::GridPoint& point : settings_of(c.grid)) {
    if (point.cell == asked.preferred) c.choice.best = point;
  }
  return c;
}

void rename_parts(report::Grid& grid, const FigureRequest& request) {
  for (const auto& [name, text] : request.names) {
    for (report::GridDetector& detector : grid.detectors) {
      if (detector.name == name) detector.name = text;
    }
    for (std::size_t i = 0; i < grid.condition_keys.size(); ++i) {
      if (grid.condition_keys[i] == name || grid.conditions[i] == name) grid.conditions[i] = text;
    }
  }
}

}  // namespace

std::vector<SideFile> curve_files(const PaperPoints& all, const FigureRequest& request) {
  std::vector<SideFile> out;
  for (std::size_t folder = 0; folder < request.folders.size(); ++folder) {
    report::Conclusion conclusion = conclusion_among(all, request, folder);
    conclusion.lines = all.lines[folder];
    std::optional<report::Grid> of_state;
    if (!request.state.empty() && request.state != conclusion.grid.state) {
      report::Asked unjudged;
      unjudged.dial_of = dial_of_kind;
      of_state =
          value_or_fail(report::read_grid(conclusion.input, unjudged, request.state), kInputOutput);
    }
    report::Grid& grid = of_state ? *of_state : conclusion.grid;
    if (!report::has_lines(grid) &&
        std::ranges::none_of(conclusion.lines, &report::DialLine::is_measured))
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
