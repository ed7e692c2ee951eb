// Builds a heat map of the settings of each panel.
#include "report/charts/grid_tables.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "base/evenly.hpp"
#include "base/rates.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/conclusion.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/rough_rates.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kMostDialRows = 14;
constexpr const char* kTrippedSign = " (\u2020)";  // A bare dagger reads as the letter t.

// Each heading has the name of a line and its messages per second. `content` heads a line without a
// name.
GridTable table_with_heading(const ShownPanel& panel, const std::string& corner,
                             const std::string& content) {
  GridTable table{panel.title, panel.condition, {{{corner, ""}}}};
  for (const ShownLine& line : panel.lines) {
    const auto [least, most] =
        std::ranges::minmax_element(line.points, {}, &MeasuredSetting::messages);
    constexpr double kAlike = 1.1;
    std::string cost;
    if ((*least)->messages > 0) {
      cost =
          messages_cell(**least) +
          ((*most)->messages > kAlike * (*least)->messages ? " to " + messages_cell(**most) : "") +
          " msg/s";
    }
    table.rows.front().push_back({line.name.empty() ? content : line.name, cost});
  }
  return table;
}

// The rates at which the shades begin: a logarithmic scale that fits the rates of all panels. A
// shade spans a factor of at least 1.5, so that noise does not show, and of at most 10.
std::vector<double> heat_steps(const Curves& curves) {
  constexpr std::size_t kShades = 7;
  std::vector<double> rates;
  for (const MeasuredSetting* point : shown_points(curves)) {
    if (point->rate.mean > 0 && !point->always_suspects) rates.push_back(point->rate.mean);
  }
  std::vector<double> steps(kShades, 0.0);
  if (rates.empty()) return steps;
  const auto [least, most] = std::minmax_element(rates.begin(), rates.end());
  for (const double factor : {1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 7.0, 10.0}) {
    // Rare false alarms stay pale, even if no setting has more.
    double rate = std::max(*most, kOnceAWeek);
    for (double& step : steps) step = rate /= factor;
    if (rate < *least) break;
  }
  return steps;
}

std::string heat_of(const MeasuredSetting& point, const std::vector<double>& steps) {
  const auto is_above = [&](double step) {
    return point.always_suspects || point.rate.mean > step;
  };
  return "heat" + std::to_string(std::ranges::count_if(steps, is_above));
}

GridTable setting_table(const Conclusion& conclusion, const ShownPanel& panel, bool marks_trips,
                        const std::vector<double>& steps, bool& is_thinned) {
  const Grid& grid = conclusion.grid;
  const bool has_targets = !conclusion.asked.limits.empty();
  const std::size_t dial = dial_of(grid, panel);
  GridTable table =
      table_with_heading(panel, grid.table.parameters[dial].name, alarm_word(grid) + "s");
  std::map<double, std::vector<const MeasuredSetting*>> by_value;
  for (std::size_t l = 0; l < panel.lines.size(); ++l) {
    for (const MeasuredSetting* point : panel.lines[l].points)
      by_value.try_emplace(grid.value_of(*point, dial).number, panel.lines.size(), nullptr)
          .first->second[l] = point;
  }
  // Of many dial values, only a few beyond the last false alarm are worth a row.
  constexpr std::size_t kQuietRows = 3;
  std::size_t useful_rows = kMostDialRows, place = 0;
  for (const auto& [value, points] : by_value) {
    ++place;
    if (std::ranges::any_of(
            points, [](const MeasuredSetting* p) { return p != nullptr && p->rate.has_mean(); }))
      useful_rows = std::max(useful_rows, place + kQuietRows);
  }
  const std::vector<std::size_t> kept =
      evenly(std::min(useful_rows, by_value.size()), kMostDialRows);
  is_thinned = is_thinned || kept.size() < by_value.size();
  std::size_t number = 0;
  for (const auto& [value, points] : by_value) {
    const bool is_named = std::ranges::any_of(points, [&](const MeasuredSetting* point) {
      return point != nullptr &&
             (point == panel.choice || std::ranges::contains(panel.named, point));
    });
    if (!std::binary_search(kept.begin(), kept.end(), number++) && !is_named) continue;
    std::vector<GridCell>& row = table.rows.emplace_back(1 + points.size());
    for (std::size_t l = 0; l < points.size(); ++l) {
      const MeasuredSetting* point = points[l];
      if (point == nullptr) continue;
      row.front().text = exact_value(grid, dial, grid.value_of(*point, dial));
      row[l + 1] = {
          marked_rate_cell(grid, *point) + (marks_trips && point->tripped != 0 ? kTrippedSign : ""),
          time_cell(conclusion, *point),
          has_targets && is_met(*point) ? "met" : heat_of(*point, steps), point == panel.choice,
          "a " + alarm_word(grid) + " " + rate_phrase(grid.period, point->rate)};
    }
  }
  return table;
}

}  // namespace

GridTables setting_tables(const Curves& curves, const Conclusion& conclusion) {
  const Grid& grid = *curves.grid;
  const auto is_tripped = [](const MeasuredSetting& point) { return point.tripped != 0; };
  // A mark on most cells would tell nothing.
  const auto tripped = std::ranges::count_if(grid.points, is_tripped);
  const bool marks_trips = tripped > 0 && 4 * tripped <= 3 * std::ssize(grid.points);
  const bool has_targets = !conclusion.asked.limits.empty();
  GridTables out;
  const std::vector<double> steps = heat_steps(curves);
  bool is_thinned = false;
  for (const ShownPanel& panel : curves.panels) {
    if (panel.detector)
      out.tables.push_back(setting_table(conclusion, panel, marks_trips, steps, is_thinned));
    is_thinned = is_thinned || panel.hidden_lines > 0;
  }
  out.caption = "Each cell has the " + alarm_word(grid) + "s of " + rate_unit(grid) +
                ", and below them the detection time (" + percentile_name(grid) +
                "). Redder cells have more " + alarm_word(grid) + "s, on a log scale.";
  if (has_targets) out.caption += " Green cells surely meet your limits.";
  if (conclusion.choice.best) out.caption += " The frame marks the choice.";
  if (!conclusion.input.source.replayed)
    out.caption += " msg/s: the messages that all nodes together send in a second.";
  if (marks_trips)
    out.caption += std::string(kTrippedSign) + " marks a setting with further " + alarm_word(grid) +
                   "s during a one-off fault or a restart.";
  if (std::ranges::any_of(grid.points, is_rough)) out.caption += " " + rough_rate_note(grid);
  if (is_thinned) out.caption += " Some values are not shown; cells.csv has all.";
  return out;
}

}  // namespace flatline::report
