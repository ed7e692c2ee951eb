#include "conclusion/choice/current.hpp"

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/set_arguments.hpp"
#include "conclusion/conclusion.hpp"

namespace flatline::conclusion {
namespace {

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

}  // namespace

bool has_current(const Decision& c) {
  return c.grid.facts.has_current && !c.input.survives;
}

bool is_current(const Decision& c, const MeasuredSetting& point) {
  if (!has_current(c) || point.detector != 0) return false;
  for (std::size_t p = 0; p < c.grid.values.size(); ++p) {
    if (!has_current_value(c.grid, point, p)) return false;
  }
  return true;
}

std::optional<Unlisted> unlisted_current(const Decision& c) {
  const auto is_it = [&](const MeasuredSetting& point) { return is_current(c, point); };
  // A `where` may keep it from some conditions, and it is then no setting of the grid.
  if (!has_current(c) || c.grid.points.empty() || std::ranges::any_of(settings_of(c.grid), is_it))
    return std::nullopt;
  const Grid grid = grid_of_current(c.grid, c.grid.points.front());
  return Unlisted{setting_name(grid, grid.points.front()),
                  set_in_columns(grid, grid.points.front())};
}

bool only_current_holds(const Conclusion& c) {
  return !is_proved(c.choice) && !c.asked.limits.empty() && c.current && c.current->worst &&
         is_met(*c.current->worst);
}

std::optional<Current> current_figures(const Conclusion& c, const Grid& grid) {
  if (c.current && c.current->worst && &grid == &c.grid) return c.current;
  if (!has_current(c)) return std::nullopt;
  for (const MeasuredSetting& setting : settings_of(grid)) {
    if (!is_current(c, setting)) continue;
    Current out{setting_name(grid, setting), setting, {}};
    for (const MeasuredSetting& point : grid.points) {
      if (is_same_setting(grid, point, setting)) out.points.push_back(point);
    }
    return out;
  }
  return std::nullopt;
}

}  // namespace flatline::conclusion
