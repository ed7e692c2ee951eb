// The short table of settings that goes with a conclusion.

#include <algorithm>
#include <cmath>
#include <tuple>

#include "flatline/base/holds.hpp"
#include "flatline/base/layout.hpp"
#include "flatline/base/words.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/contenders.hpp"
#include "report/choice/grid_gap.hpp"
#include "report/choice/robustness.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/grid/grid_roles.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/contender_words.hpp"
#include "report/text/rough_rates.hpp"

namespace flatline::report {
namespace {

constexpr const char *kMessagesHeading = "messages\na second", *kBriefHeading = "msg/s",
                     *kBytesHeading = "kB\na second";

constexpr const char* kNow = ", now";

std::string name_in_table(const Conclusion& c, const GridPoint& point) {
  std::string name = setting_name(c.grid, point);
  const auto shorten = [&](const std::string& from, const std::string& to) {
    if (const std::size_t at = name.find(from); at != std::string::npos)
      name.replace(at, from.size(), to);
  };
  const std::string& kind = c.grid.detectors[point.detector].kind;
  const bool has_other_phi = std::ranges::any_of(c.grid.detectors, [&](const GridDetector& one) {
    return one.kind.starts_with("phi_") && one.kind != kind;
  });
  shorten(" (fixed_timeout): timeout", ": timeout");
  if (kind.starts_with("phi_"))
    shorten(" (" + kind + "): threshold", ": " + (has_other_phi ? kind : "phi"));
  if (kind == "raft") shorten("election_timeout ", "timeout ");
  return name + (is_today(c, point) ? kNow : "");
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
  std::vector<std::string> row{name, time_cell(c, point), marked_rate_cell(c.grid, point)};
  if (is_rough(point)) table.note = rough_rate_note(c.grid);
  if (c.asked.survives) row.push_back(c.asked.survives(point.cell));
  if (!c.input.source.replayed) row.push_back(messages_cell(point));
  if (compares_protocols(c.grid))
    row.push_back(std::isfinite(point.bytes) ? plain_number(in_digits(point.bytes / 1000, 2))
                                             : "unknown");
  if (name.ends_with(kNow)) table.columns.front() = "setting\n(now = your scenario)";
  const auto& rivals = robustness_of(c).rivals;
  const bool lacks_headroom =
      rivals.contains(point.cell) && rivals.at(point.cell) == RivalHeadroom::less;
  if (!c.asked.limits.empty())
    row.emplace_back(point.is_ruled_out ? "two holders"
                     : lacks_headroom   ? "no headroom"
                                        : standing_word(point.apart.standing));
  table.rows.push_back(std::move(row));
}

// The choice, and the best setting of each other contender. Of very many, the nearest are kept.
std::vector<GridPoint> contender_rows(const Conclusion& c) {
  constexpr std::size_t kMostContenders = 12;
  std::vector<Contender> all = contenders_of(c);
  std::ranges::stable_sort(all, {}, [&](const Contender& one) {
    return std::tuple(one.best.index != c.choice.best->index, one.ground,
                      std::fmin(one.best.time.mean, HUGE_VAL));
  });
  std::vector<GridPoint> out;
  for (const Contender& one : all) {
    if (out.size() < kMostContenders) out.push_back(one.best);
  }
  return out;
}

// Lists all settings if there are few. Otherwise lists the contenders, the trade-offs around the
// choice, and the next best setting. Today's setting and the choice's neighbours go last.
std::vector<GridPoint> settings_to_list(const Conclusion& c, bool are_few, std::size_t most) {
  std::vector<GridPoint> shown = c.choice.trade_offs;
  if (are_few) shown.assign(c.grid.points.begin(), c.grid.points.end());
  const auto add = [&](const GridPoint& other) {
    const auto is_it = [&](const GridPoint& point) { return point.index == other.index; };
    if (std::none_of(shown.begin(), shown.end(), is_it)) shown.push_back(other);
  };
  if (const auto& next = c.choice.cheaper ? c.choice.cheaper : c.choice.second) add(*next);
  std::vector<std::uint32_t> kept;
  for (const GridPoint& best : contender_rows(c)) {
    add(best);
    kept.push_back(best.index);
  }
  if (most == 0 && kept.size() == 1) kept.clear();
  std::vector<GridPoint> wanted = line_around(c.grid, *c.choice.best, 1, 1);
  for (const GridPoint& point : c.grid.points) {
    if (is_today(c, point)) wanted.insert(wanted.begin(), point);
  }
  for (const GridPoint& point : wanted) {
    add(point);
    if (kept.size() < most && !holds(kept, point.index)) kept.push_back(point.index);
  }
  if (c.choice.survivor) add(*c.choice.survivor);
  std::erase_if(shown, [&](const GridPoint& point) { return repeats_protocol(c, point); });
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

// The contenders, today's setting and, with headroom, the choice's neighbours. Each has its worst
// figures.
void add_worst_cases(const Conclusion& c, std::size_t most, const std::string& lead,
                     PageTable& table) {
  const GridPoint& choice = *c.choice.best;
  const int reach = c.asked.preferred ? 1 : 0;
  const std::vector<GridPoint> line = line_around(c.grid, choice, reach, reach);
  std::vector<GridPoint> shown = contender_rows(c);
  for (const GridPoint& point : settings_of(c.grid)) {
    const auto is_it = [&](const GridPoint& one) { return is_same_setting(c.grid, one, point); };
    if (shown.size() < most && std::ranges::none_of(shown, is_it) &&
        (is_today(c, point) || std::ranges::any_of(line, is_it)))
      shown.push_back(point);
  }
  std::stable_sort(shown.begin(), shown.end(), is_sooner);
  for (const GridPoint& point : shown) {
    if (point.index == choice.index) table.marked = {table.rows.size()};
    add_setting_row(c, lead + name_in_table(c, point), point, table);
  }
}

// The best setting of a single condition has no headroom, so it is no rival of a choice with
// headroom. The rows then follow the choice through the conditions.
void add_conditions(const Conclusion& c, std::size_t most, PageTable& table) {
  const Grid& grid = c.grid;
  const bool is_one_setting =
      c.choice.settings == 1 && std::ranges::all_of(c.by_condition, [](const ConditionChoice& one) {
        return one.choice.settings == 1;
      });
  const bool follows_choice = !is_one_setting && c.asked.preferred;
  const std::size_t shown = c.by_condition.size();
  if (!is_one_setting && c.choice.best)
    add_worst_cases(c, most - std::min(most, follows_choice ? 0 : shown),
                    follows_choice ? "" : "all conditions: ", table);
  for (const ConditionChoice& one : c.by_condition) {
    const std::string& name = grid.conditions[one.condition];
    const GridPoint* best = best_under(c, one);
    if (best == nullptr) {
      table.rows.emplace_back(std::vector<std::string>{name, "", "no choice"})
          .resize(table.columns.size());
    } else if (follows_choice) {
      add_setting_row(c, "the choice with " + name, *best, table);
    } else {
      add_setting_row(c, is_one_setting ? name : name + ": " + setting_name(grid, *best), *best,
                      table);
    }
  }
  std::string heading = is_one_setting   ? "condition"
                        : follows_choice ? "setting, under all conditions"
                                         : "condition, and its best setting";
  if (shown < grid.conditions.size())
    heading += " (" + std::to_string(shown) + " of " + plural(grid.conditions.size(), "condition") +
               " shown)";
  table.columns.front().replace(0, table.columns.front().find('\n'), heading);
}

}  // namespace

PageTable on_single_lines(const PageTable& table, std::size_t width) {
  PageTable out = table;
  const auto fits = [&] {
    std::size_t total = 0;
    for (std::size_t i = 0; i < out.columns.size(); ++i) {
      const std::string& heading = out.columns[i];
      const std::size_t first = std::min(heading.find('\n'), heading.size());
      std::size_t widest = i == 0 ? 0 : std::max(first + 1, heading.size() - first) - 1;
      for (const auto& row : out.rows) widest = std::max(widest, layout::width_of(row[i]));
      total += widest + 2;
    }
    return total <= width;
  };
  if (fits()) return out;
  std::replace(out.columns.begin(), out.columns.end(), kMessagesHeading, kBriefHeading);
  for (const char* heading : {kBytesHeading, kBriefHeading}) {
    const auto at = std::ranges::find(out.columns, heading) - out.columns.begin();
    if (fits() || at == std::ssize(out.columns)) continue;
    out.columns.erase(out.columns.begin() + at);
    for (auto& row : out.rows) row.erase(row.begin() + at);
  }
  return fits() ? out : table;
}

PageTable short_table(const Conclusion& c, std::size_t few, std::size_t most) {
  const Grid& grid = c.grid;
  const bool is_single = c.choice.settings == 1, is_run = facts_about(grid).is_run;
  const bool are_few = is_run || grid.points.size() <= few;
  PageTable table;
  table.columns = {"setting", time_heading(grid, "\n"),
                   alarm_word(grid) + "s\nof " + rate_unit(grid)};
  if (has_two_states(grid)) {
    table.columns[1] = "detection (" + percentile_name(grid) + ")\nof " + grid.time_state;
    table.columns[2] = alarm_word(grid) + "s\nof " + grid.state;
  }
  if (c.asked.survives) table.columns.emplace_back("survives\npauses of");
  if (!c.input.source.replayed) table.columns.emplace_back(kMessagesHeading);
  if (compares_protocols(grid)) table.columns.emplace_back(kBytesHeading);
  if (!c.asked.limits.empty()) table.columns.emplace_back("targets");
  if (!c.by_condition.empty()) add_conditions(c, most, table);
  if (!c.by_condition.empty() || is_single || !c.choice.best) return table;
  constexpr std::size_t kChoiceAndNeighbours = 3;
  const std::string untried = most > kChoiceAndNeighbours ? name_of_untried(c) : "";
  for (const GridPoint& point : settings_to_list(c, are_few, most - (untried.empty() ? 0 : 1))) {
    if (point.index == c.choice.best->index && !is_run) table.marked = {table.rows.size()};
    add_setting_row(c, name_in_table(c, point), point, table);
  }
  if (!untried.empty())
    table.rows.emplace_back(std::vector<std::string>{untried + ", now", "not tried"})
        .resize(table.columns.size());
  return table;
}

}  // namespace flatline::report
