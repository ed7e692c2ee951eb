#include "conclusion/other_states.hpp"

#include <algorithm>
#include <utility>

#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/current.hpp"

namespace flatline::conclusion {

const Limit* unseen_miss(const Decision& d, const MeasuredSetting& setting) {
  // A value between the listed ones was measured only in the state of the grid.
  const bool is_between = !setting.is_listed && setting.cell >= 0;
  if (setting.by_limit.empty() || is_met(setting) || setting.always_suspects || is_between)
    return nullptr;
  const Limit& limit = d.asked.limits[setting.judged.target];
  return is_shown_limit(d.grid, limit) ? nullptr : &limit;
}

std::optional<std::size_t> deciding_limit(const Conclusion& d) {
  if (!d.chosen() || !d.asked.has_further_limits() || answers_between(d)) return std::nullopt;
  const std::optional<Current> current = current_figures(d, d.grid);
  const MeasuredSetting& setting = is_met(*d.chosen()) && current ? *current->worst : *d.chosen();
  if (unseen_miss(d, setting) == nullptr) return std::nullopt;
  return setting.judged.target;
}

Result<Grid> grid_of_state(const Decision& d, const std::string& state) {
  return read_grid(d.input, {}, state);
}

Result<std::vector<Grid>> grids_of_further_limits(const Decision& d) {
  std::vector<Grid> grids;
  if (!d.asked.has_further_limits()) return grids;
  std::set<std::string> states;
  for (const Limit& limit : d.asked.limits) states.insert(limit.state);
  states.erase(d.grid.state_of_rate_limit);
  for (const std::string& state : states) {
    Asked own = d.asked;
    std::erase_if(own.limits, [&](const Limit& limit) { return limit.state != state; });
    Result<Grid> grid = read_grid(d.input, own);
    if (!grid) return grid.problems();
    const std::string& name = grid.value().state;
    if (name != d.grid.state && std::ranges::contains(grid.value().table.states, name))
      grids.push_back(std::move(grid).value());
  }
  return grids;
}

Result<results::Rows> rows_of_cells(const Decision& d, const std::set<std::int64_t>& cells) {
  std::vector<results::Row> kept;
  const auto done = for_each_setting(d.input, d.asked, [&](std::span<const results::Row> setting) {
    if (cells.contains(setting.front().cell)) kept.append_range(setting);
  });
  if (!done) return done.problems();
  std::vector<std::string> columns;
  columns.reserve(d.grid.table.parameters.size());
  for (const results::Parameter& one : d.grid.table.parameters) columns.push_back(one.column);
  results::Rows rows =
      describe_rows(std::move(kept), columns, d.grid.table.causes, d.input.source.conditions);
  rows.parameters = d.grid.table.parameters;
  return rows;
}

}  // namespace flatline::conclusion
