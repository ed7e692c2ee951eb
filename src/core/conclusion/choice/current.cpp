#include "conclusion/choice/current.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "base/text.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/set_arguments.hpp"
#include "sweep/axes.hpp"

namespace flatline::conclusion {
namespace {

// A grid with one setting, which has the current values in place of those of `listed`.
Grid grid_of_current(const Grid& whole, MeasuredSetting listed) {
  Grid grid;
  grid.table = whole.table;
  grid.detectors = whole.detectors;
  grid.interval = whole.interval;
  grid.facts = whole.facts;
  std::vector<std::size_t>& named = grid.detectors[listed.detector].named;
  for (std::size_t p = 0; p < whole.values.size(); ++p) {
    GridValue value = whole.value_of(listed, p);
    if (!has_current_value(whole, listed, p)) {
      value = whole.facts.columns[p].today.value();
      if (!std::isnan(value.number)) value.text = format_number(value.number);
      value.said = parameter_value(grid.table.parameters[p], value.text);
      if (!std::ranges::contains(named, p)) named.push_back(p);
    }
    grid.values.push_back({value});
    grid.value_ids.push_back(0);
  }
  listed.index = 0;
  grid.points = {listed};
  return grid;
}

// The scenario's own values of the axes that the first setting has, as --set takes them.
std::optional<std::vector<std::string>> own_values(const Decision& c) {
  if (c.plan == nullptr || c.grid.facts.entries.is_system) return std::nullopt;
  const std::vector<sweep::ParameterColumn> columns = parameters_of(*c.plan);
  std::vector<std::string> out;
  for (const auto& [axis, value] :
       assignments_of(*c.plan, static_cast<std::size_t>(c.grid.points.front().cell))) {
    if (!axis->is_setting) continue;
    const auto column = std::ranges::find(columns, axis, &sweep::ParameterColumn::axis);
    if (column == columns.end()) return std::nullopt;
    const std::optional<GridValue>& own =
        c.grid.facts.columns[static_cast<std::size_t>(column - columns.begin())].today;
    const std::string text = column->name == "watch" ? value : own.value_or(GridValue()).text;
    if (!text.empty()) out.push_back(axis->name_in_cell() + "=" + text);
  }
  return out;
}

// A current setting that no axis lists is known in another state only as far as limits judge it.
std::optional<Current> in_state_of(const Grid& grid, const Decision& c) {
  MeasuredSetting own = *c.current->worst;
  own.time = own.rate = {};
  for (const auto& [limit, figure] : std::views::zip(c.asked.limits, own.by_limit)) {
    if (is_shown_limit(grid, limit))
      (limit.is_rate() ? own.rate : own.time) = static_cast<const Figure&>(figure);
  }
  if (!own.time.scope || !own.rate.scope) return std::nullopt;
  own.by_limit.clear();
  return Current{c.current->name, own};
}

}  // namespace

bool has_current_value(const Grid& grid, const MeasuredSetting& point, std::size_t parameter) {
  constexpr double kRounding = 1e-9;
  const ColumnFacts& column = grid.facts.columns[parameter];
  const GridValue& own = grid.value_of(point, parameter);
  if (!column.today || own.text.empty()) return true;
  // Of several protocols, the first is the current one.
  if (column.parameter.column == "watch") return grid.id_of(point, parameter) == 1;
  return own.text == column.today->text ||
         std::fabs(own.number - column.today->number) <= kRounding * std::fabs(own.number);
}

bool is_current(const Grid& grid, const MeasuredSetting& point) {
  if (!grid.facts.has_current || point.detector != 0) return false;
  for (std::size_t p = 0; p < grid.values.size(); ++p) {
    if (!has_current_value(grid, point, p)) return false;
  }
  return true;
}

std::optional<Unlisted> unlisted_current(const Decision& c) {
  const auto is_it = [&](const MeasuredSetting& point) { return is_current(c.grid, point); };
  // A `where` may keep it from some conditions, and it is then no setting of the grid.
  if (!c.grid.facts.has_current || c.grid.points.empty() ||
      std::ranges::any_of(settings_of(c.grid), is_it))
    return std::nullopt;
  const Grid grid = grid_of_current(c.grid, c.grid.points.front());
  return Unlisted{setting_name(grid, grid.points.front()),
                  own_values(c).or_else([&] { return set_in_columns(grid, grid.points.front()); }),
                  numbers_of(grid, grid.points.front())};
}

std::optional<Current> current_figures(const Decision& c, const Grid& grid) {
  if (c.current && c.current->worst && &grid == &c.grid) return c.current;
  if (c.current && c.current->worst) return in_state_of(grid, c);
  if (!c.grid.facts.has_current) return std::nullopt;
  for (const MeasuredSetting& setting : settings_of(grid)) {
    if (!is_current(c.grid, setting)) continue;
    Current out{setting_name(grid, setting), setting, {}};
    for (const MeasuredSetting& point : grid.points) {
      if (is_same_setting(grid, point, setting)) out.points.push_back(point);
    }
    return out;
  }
  return std::nullopt;
}

}  // namespace flatline::conclusion
