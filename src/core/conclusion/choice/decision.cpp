#include "conclusion/choice/decision.hpp"

#include <algorithm>
#include <utility>

#include "base/evenly.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/set_arguments.hpp"
#include "sweep/axes.hpp"

namespace flatline::conclusion {
namespace {

constexpr std::size_t kMostConditionChoices = 12;

Choice choice_under(const Grid& grid, const Asked& asked, std::size_t condition) {
  Candidates all;
  for (const MeasuredSetting& point : grid.points) {
    if (point.condition == condition) all.push_back(&point);
  }
  return choose(grid, asked, all);
}

}  // namespace

Decision decide_by_rows(MeasuredTable table, Asked asked, Grid grid,
                        std::optional<std::int64_t> preferred) {
  Decision d{.input = std::move(table),
             .asked = std::move(asked),
             .grid = std::move(grid),
             .robustness = {.chosen = preferred}};
  choose_by_rows(d, preferred);
  return d;
}

void choose_by_rows(Decision& d, std::optional<std::int64_t> preferred) {
  const auto choose_among = [&](const std::deque<MeasuredSetting>& settings) {
    return choose(d.grid, d.asked, candidates_in(settings), preferred);
  };
  const std::size_t conditions = d.grid.conditions.size();
  d.choice = conditions == 1 ? choose_among(d.grid.points) : choose_among(settings_of(d.grid));
  if (d.choice.best) d.choice.set = set_in_columns(d.grid, *d.choice.best);
  d.by_condition.clear();
  if (conditions == 1) return;
  for (const std::size_t condition : evenly(conditions, kMostConditionChoices))
    d.by_condition.push_back({condition, choice_under(d.grid, d.asked, condition)});
}

std::string obstacle_to_trials(const Decision& d) {
  const results::Source& source = d.input.source;
  return source.replayed     ? "a recording has no faults to make worse"
         : source.earlier    ? "an earlier flatline made these results"
         : !source.complete  ? "these results are incomplete"
         : d.plan == nullptr ? "the folder's scenario cannot be run again"
                             : "";
}

std::vector<std::size_t> cells_of_setting(const Grid& grid, const MeasuredSetting& setting) {
  if (grid.conditions.size() == 1) return {static_cast<std::size_t>(setting.cell)};
  std::vector<std::size_t> cells(grid.conditions.size());
  for (const MeasuredSetting& point : grid.points) {
    if (is_same_setting(grid, point, setting))
      cells[point.condition] = static_cast<std::size_t>(point.cell);
  }
  return cells;
}

std::vector<sweep::World> worlds_of(const Decision& d, const MeasuredSetting& setting) {
  std::vector<sweep::World> out;
  if (setting.cell >= 0) {
    for (const std::size_t cell : cells_of_setting(d.grid, setting))
      out.push_back(world_of_cell(*d.plan, cell));
    return out;
  }
  const sweep::Plan& own = *d.current->table->plan;
  for (const sweep::WorldOutline& world : own.worlds) {
    if (world.skipped_cells == 0) out.push_back(world_of_cell(own, world.first_cell));
  }
  return out;
}

bool Decision::is_searched() const {
  return input.manifest.chosen && sweep::has_searched_axis(*input.manifest.chosen);
}

}  // namespace flatline::conclusion
