// The short table of settings that goes with a conclusion.

#include <algorithm>

#include "flatline/base/words.hpp"
#include "report/choice/choosing.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/text/conclusion_words.hpp"

namespace flatline::report {
namespace {

void add_setting_row(const Conclusion& c, const std::string& name, const GridPoint& point,
                     PageTable& table) {
  std::vector<std::string> row{name, time_cell(c, point), rate_cell(point)};
  if (c.asked.survives) row.push_back(c.asked.survives(point.cell));
  if (!c.input.source.replayed) row.push_back(messages_cell(point));
  if (!c.asked.limits.empty()) row.emplace_back(standing_word(point.apart.standing));
  table.rows.push_back(std::move(row));
}

// Lists all settings if there are few. Otherwise lists the trade-offs around the choice, and the
// next best setting.
std::vector<GridPoint> settings_to_list(const Conclusion& c, bool are_few) {
  std::vector<GridPoint> shown = c.choice.trade_offs;
  if (are_few) shown.assign(c.grid.points.begin(), c.grid.points.end());
  const auto add = [&](const GridPoint& other) {
    const auto is_it = [&](const GridPoint& point) { return point.index == other.index; };
    if (std::none_of(shown.begin(), shown.end(), is_it)) shown.push_back(other);
  };
  if (const auto& next = c.choice.cheaper ? c.choice.cheaper : c.choice.second) add(*next);
  // If the list is still short, the best settings of other detectors show how far the choice leads.
  constexpr std::size_t kShortList = 5;
  for (const GridPoint& rival : c.choice.rivals) {
    if (shown.size() < kShortList) add(rival);
  }
  std::stable_sort(shown.begin(), shown.end(), is_sooner);
  return shown;
}

}  // namespace

void update_condition_heading(const Conclusion& c, PageTable& table) {
  if (c.by_condition.empty()) return;
  const std::size_t all = c.grid.conditions.size(), shown = table.rows.size() - table.marked.size();
  const std::string some = std::to_string(shown) + " of " + plural(all, "condition");
  if (c.choice.settings == 1) {
    table.columns.front() = shown == all ? "condition" : some;
  } else {
    table.columns.front() = "best under " + (shown == all ? "each condition" : some);
  }
}

PageTable short_table(const Conclusion& c, std::size_t few) {
  const Grid& grid = c.grid;
  const bool is_single = c.choice.settings == 1, are_few = grid.points.size() <= few;
  PageTable table;
  table.columns = {are_few ? "setting" : "best trade-offs",
                   "noticed\n(" + std::string(time_heading(grid)) + ")",
                   situation_of(grid).worded("false alarms\nof ") + rate_unit(grid)};
  if (has_two_states(grid)) {
    table.columns[1] = "noticed (" + std::string(time_heading(grid)) + ")\nof " + grid.time_state;
    table.columns[2] = situation_of(grid).worded("false alarms\nof ") + grid.state;
  }
  if (c.asked.survives) table.columns.emplace_back("survives\npauses of");
  if (!c.input.source.replayed) table.columns.emplace_back("messages\na second");
  if (!c.asked.limits.empty()) table.columns.emplace_back("targets");
  if (!c.by_condition.empty() && !is_single && c.choice.best) {
    table.marked = {0};
    add_setting_row(c, "all conditions: " + setting_name(grid, *c.choice.best), *c.choice.best,
                    table);
  }
  for (const ConditionChoice& one : c.by_condition) {
    if (const auto& best = one.choice.best)
      add_setting_row(
          c, grid.conditions[one.condition] + (is_single ? "" : ": " + setting_name(grid, *best)),
          *best, table);
  }
  update_condition_heading(c, table);
  if (!c.by_condition.empty() || is_single || !c.choice.best) return table;
  for (const GridPoint& point : settings_to_list(c, are_few)) {
    if (point.index == c.choice.best->index) table.marked = {table.rows.size()};
    add_setting_row(c, setting_name(grid, point), point, table);
  }
  return table;
}

}  // namespace flatline::report
