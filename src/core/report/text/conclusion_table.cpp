// The short table of settings that goes with a conclusion.

#include <algorithm>
#include <cmath>

#include "flatline/base/evenly.hpp"
#include "flatline/base/holds.hpp"
#include "flatline/base/words.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/grid_gap.hpp"
#include "report/choice/robustness.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/grid/grid_roles.hpp"
#include "report/text/conclusion_words.hpp"

namespace flatline::report {
namespace {

// Whether the scenario has this setting for its first detector, apart from the axes.
bool is_today(const Conclusion& c, const GridPoint& point) {
  constexpr double kRounding = 1e-9;
  const std::vector<ColumnFacts>& columns = facts_about(c.grid).columns;
  bool has_axis = false;
  for (std::size_t p = 0; p < columns.size(); ++p) {
    const std::optional<GridValue>& today = columns[p].today;
    const GridValue& own = c.grid.value_of(point, p);
    has_axis = has_axis || today;
    if (today && !own.text.empty() && own.text != today->text &&
        !(std::fabs(own.number - today->number) <= kRounding * std::fabs(own.number)))
      return false;
  }
  return has_axis && point.detector == 0 && !c.asked.survives;
}

std::string name_in_table(const Conclusion& c, const GridPoint& point) {
  return setting_name(c.grid, point) + (is_today(c, point) ? ", now" : "");
}

// The name of today's setting if the grid lacks it, and all its values are plain numbers.
std::string name_of_untried(const Conclusion& c) {
  const Grid& grid = c.grid;
  const auto is_it = [&](const GridPoint& point) { return is_today(c, point); };
  if (c.asked.survives || std::any_of(grid.points.begin(), grid.points.end(), is_it)) return "";
  const std::vector<ColumnFacts>& columns = facts_about(grid).columns;
  std::vector<std::string> parts;
  for (std::size_t p = 0; p < columns.size(); ++p) {
    std::optional<GridValue> today = columns[p].today;
    const auto is_set = [&](const GridPoint& point) {
      return point.detector == 0 && grid.id_of(point, p) != 0;
    };
    if (!today || std::none_of(grid.points.begin(), grid.points.end(), is_set)) continue;
    if (std::isnan(today->number)) return "";
    today->said = columns[p].parameter.is_time ? exact_time(today->number) : today->text;
    parts.insert(p == grid.interval ? parts.end() : parts.begin(),
                 knob_name(grid, p, *today, false));
  }
  return joined(parts, ", ");
}

void add_setting_row(const Conclusion& c, const std::string& name, const GridPoint& point,
                     PageTable& table) {
  std::vector<std::string> row{name, time_cell(c, point), rate_cell(point)};
  if (c.asked.survives) row.push_back(c.asked.survives(point.cell));
  if (!c.input.source.replayed) row.push_back(messages_cell(point));
  if (!c.asked.limits.empty()) row.emplace_back(standing_word(point.apart.standing));
  table.rows.push_back(std::move(row));
}

// Lists all settings if there are few. Otherwise lists the trade-offs around the choice, and the
// next best setting. Today's setting and the choice's neighbours go last.
std::vector<GridPoint> settings_to_list(const Conclusion& c, bool are_few, std::size_t most) {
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
  constexpr std::size_t kMostPrograms = 4;
  std::vector<std::uint32_t> kept;
  for (const GridPoint& program : c.choice.programs) {
    add(program);
    if (kept.size() < kMostPrograms && program.index != c.choice.best->index)
      kept.push_back(program.index);
  }
  if (most > 0 || !kept.empty()) kept.push_back(c.choice.best->index);
  std::vector<GridPoint> wanted = line_around(c.grid, *c.choice.best, 1, 1);
  for (const GridPoint& point : c.grid.points) {
    if (is_today(c, point)) wanted.insert(wanted.begin(), point);
  }
  for (const GridPoint& point : wanted) {
    add(point);
    if (kept.size() < most && !holds(kept, point.index)) kept.push_back(point.index);
  }
  if (c.choice.survivor) add(*c.choice.survivor);
  std::stable_sort(shown.begin(), shown.end(), is_sooner);
  // The rows that are furthest from the choice go first.
  const auto may_go = [&](const GridPoint& point) { return !holds(kept, point.index); };
  while (shown.size() > std::max(most, kept.size())) {
    const auto best = std::find_if(shown.begin(), shown.end(), [&](const GridPoint& point) {
      return point.index == c.choice.best->index;
    });
    const auto first = std::find_if(shown.begin(), shown.end(), may_go);
    const auto last = std::prev(std::find_if(shown.rbegin(), shown.rend(), may_go).base());
    shown.erase(best - first >= last - best ? first : last);
  }
  return shown;
}

// The choice, its neighbours and today's setting, each with its worst figures.
void add_worst_cases(const Conclusion& c, std::size_t most, PageTable& table) {
  if (most == 0) return;
  const GridPoint& choice = *c.choice.best;
  const std::vector<GridPoint> line = line_around(c.grid, choice, 1, 1);
  std::vector<GridPoint> shown{choice};
  for (const GridPoint& point : settings_of(c.grid)) {
    const auto is_it = [&](const GridPoint& one) { return is_same_setting(c.grid, one, point); };
    if (shown.size() < most && !is_it(choice) &&
        (is_today(c, point) || std::ranges::any_of(line, is_it)))
      shown.push_back(point);
  }
  std::stable_sort(shown.begin(), shown.end(), is_sooner);
  for (const GridPoint& point : shown) {
    if (point.index == choice.index) table.marked = {table.rows.size()};
    add_setting_row(c, name_in_table(c, point), point, table);
  }
  table.columns.front() = "setting, under all conditions";
}

void add_conditions(const Conclusion& c, std::size_t most, PageTable& table) {
  const Grid& grid = c.grid;
  const std::optional<GridPoint>& choice = c.choice.best;
  std::vector<const ConditionChoice*> known;
  bool is_one_setting = c.choice.settings == 1;
  for (const ConditionChoice& one : c.by_condition) {
    if (one.choice.best) known.push_back(&one);
    is_one_setting = is_one_setting && one.choice.settings == 1;
  }
  if (!is_one_setting && choice) {
    if (most < 2) return add_worst_cases(c, most, table);
    table.marked = {0};
    add_setting_row(c, "all conditions: " + name_in_table(c, *choice), *choice, table);
    for (const GridPoint& point : settings_of(grid)) {
      if (is_today(c, point) && point.index != choice->index && table.rows.size() + 2 < most)
        add_setting_row(c, "all conditions: " + name_in_table(c, point), point, table);
    }
  }
  if (most == 0) return;
  const std::size_t above = table.rows.size();
  for (const std::size_t i : evenly(known.size(), most - above)) {
    const GridPoint& best = *known[i]->choice.best;
    add_setting_row(c,
                    grid.conditions[known[i]->condition] +
                        (is_one_setting ? "" : ": " + setting_name(grid, best)),
                    best, table);
  }
  const std::size_t all = c.grid.conditions.size(), shown = table.rows.size() - above;
  const std::string some = std::to_string(shown) + " of " + plural(all, "condition");
  if (is_one_setting) {
    table.columns.front() = shown == all ? "condition" : some;
  } else {
    table.columns.front() = "best under " + (shown == all ? "each condition" : some);
  }
}

}  // namespace

PageTable short_table(const Conclusion& c, std::size_t few, std::size_t most) {
  const Grid& grid = c.grid;
  const bool is_single = c.choice.settings == 1, are_few = grid.points.size() <= few;
  PageTable table;
  table.columns = {"setting", "detection\ntime (" + percentile_name(grid) + ")",
                   alarm_word(grid) + "s\nof " + rate_unit(grid)};
  if (has_two_states(grid)) {
    table.columns[1] = "detection (" + percentile_name(grid) + ")\nof " + grid.time_state;
    table.columns[2] = alarm_word(grid) + "s\nof " + grid.state;
  }
  if (c.asked.survives) table.columns.emplace_back("survives\npauses of");
  if (!c.input.source.replayed) table.columns.emplace_back("messages\na second");
  if (!c.asked.limits.empty()) table.columns.emplace_back("targets");
  // The best setting of a single condition has no headroom, so it is no rival of such a choice.
  if (!c.by_condition.empty() && c.asked.preferred && !is_single) {
    add_worst_cases(c, most, table);
  } else if (!c.by_condition.empty()) {
    add_conditions(c, most, table);
  }
  if (!c.by_condition.empty() || is_single || !c.choice.best) return table;
  constexpr std::size_t kChoiceAndNeighbours = 3;
  const std::string untried = most > kChoiceAndNeighbours ? name_of_untried(c) : "";
  for (const GridPoint& point : settings_to_list(c, are_few, most - (untried.empty() ? 0 : 1))) {
    if (point.index == c.choice.best->index) table.marked = {table.rows.size()};
    add_setting_row(c, name_in_table(c, point), point, table);
  }
  if (!untried.empty())
    table.rows.emplace_back(std::vector<std::string>{untried + ", now", "not tried"})
        .resize(table.columns.size());
  return table;
}

}  // namespace flatline::report
