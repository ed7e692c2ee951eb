#include "conclusion/current_plan.hpp"

#include <algorithm>

#include "conclusion/further_crashes.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/places.hpp"
#include "study/question_plan.hpp"
#include "sweep/axes.hpp"
#include "sweep/cells_in_memory.hpp"

namespace flatline::study {
namespace {

// What a `where` on `all` axes says about the `kept` ones. A comparison that names another axis is
// true, so that it cannot keep the current setting away from a condition.
std::string where_among(const std::string& where, const std::vector<scenario::Axis>& all,
                        const std::vector<scenario::Axis>& kept) {
  if (scenario::Condition::parse(where, kept)) return where;
  const auto is_whole = [&](const std::string& text) {
    return scenario::Condition::parse(text, all).ok();
  };
  for (const std::string word : {"or", "and"}) {
    for (std::size_t at = 0; (at = where.find(word, at + 1)) != std::string::npos;) {
      const std::string left = where.substr(0, at), right = where.substr(at + word.size());
      if (!is_whole(left) || !is_whole(right)) continue;
      const std::string a = where_among(left, all, kept), b = where_among(right, all, kept);
      if (a.empty() || b.empty()) return word == "or" ? "" : a + b;
      return std::string("(").append(a).append(") ").append(word).append(" (").append(b) + ")";
    }
  }
  const std::size_t open = where.find_first_not_of(" \t");
  if (open == std::string::npos || where[open] != '(') return "";
  const std::string inner = where.substr(open + 1, where.rfind(')') - open - 1);
  return is_whole(inner) ? where_among(inner, all, kept) : "";
}

// Keeps the axes of conditions, unless --set gives their value. Returns whether any is left.
bool keep_conditions(LoadedScenario& loaded, const std::vector<std::string>& set, bool is_system,
                     std::vector<std::string>& notes) {
  const scenario::Document& document = loaded.document;
  scenario::Sweep& grid = loaded.scenario.sweep;
  std::vector<scenario::Axis> kept;
  for (const scenario::Axis& axis : grid.axes) {
    const auto pins = [&](const std::string& text) { return is_overruled(document, text, axis); };
    if (axis.name == "watch" && document.watches_in_several_ways()) {
      kept.push_back(axis);
      if (is_system || axis.values.size() == 1) continue;
      kept.back().values.resize(1);
      notes.emplace_back("Entries of watch share nodes, so only the first one is judged.");
    } else if (std::ranges::all_of(scenario::axis_places(document, axis.name).value().places,
                                   scenario::is_setting)) {
      continue;
    } else if (std::ranges::any_of(set, pins)) {
      notes.push_back("--set takes the place of the axis " + axis.name + ".");
    } else {
      kept.push_back(axis);
    }
  }
  const std::string where = where_with_values(grid, document.without("/sweep"), loaded.scenario);
  grid = {kept, where_among(where, grid.axes, kept)};
  return kept.size() > (document.watches_in_several_ways() ? 1U : 0U);
}

}  // namespace

bool is_one_system(const LoadedScenario& loaded) {
  return loaded.document.watches_in_several_ways() &&
         sweep::summary_of(plan_of(loaded, false)).entries.is_system;
}

sweep::Plan plan_of_current(LoadedScenario& loaded, const std::vector<std::string>& set,
                            std::vector<std::string>& notes) {
  scenario::Scenario& own = loaded.scenario;
  const bool has_conditions = keep_conditions(loaded, set, is_one_system(loaded), notes);
  if (const scenario::Node* const first = node_at(loaded.document.root(), "/detectors/0")) {
    loaded.document = loaded.document.with("/detectors", "[" + json_of(*first) + "]", "").value();
    for (std::vector<scenario::DetectorEntry>* all : {&own.detectors, &own.idle_detectors})
      std::erase_if(*all, [label = all->empty() ? "" : all->front().label](const auto& one) {
        return one.label != label && !one.by_protocol;
      });
  }
  return plan_for(loaded, has_conditions);
}

std::optional<results::Table> rows_of_current(const sweep::Plan& plan, const Judging& judging,
                                              const sweep::ExecuteOptions& options) {
  std::optional<results::Table> cells = sweep::cells_in_memory(plan, options);
  if (!cells) return std::nullopt;
  // The counter that `pull` brings along comes after the detector.
  std::erase_if(cells->rows, [&](const std::vector<results::Cell>& row) {
    const auto cell = static_cast<std::size_t>(std::get<std::int64_t>(row.front()));
    return sweep::outline_of_cell(plan, cell).skipped_cells > 0 ||
           sweep::outline_of_cell(plan, cell).first_cell != cell;
  });
  take_times(further_times(plan, *cells, judging, {options.jobs, options.stop, {}, false, false}),
             *cells);
  return cells;
}

}  // namespace flatline::study
