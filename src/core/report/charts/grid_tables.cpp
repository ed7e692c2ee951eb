// Builds a heat map of the settings of each panel.
#include "report/charts/grid_tables.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>
#include <span>

#include "base/evenly.hpp"
#include "base/rates.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/conclusion.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "conclusion/other_states.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/rough_rates.hpp"
#include "report/text/text.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kMostDialRows = 14;
constexpr const char* kTrippedSign = " (\u2020)";  // A bare dagger reads as the letter t.

// Each heading has the name of a line and its messages per second. `content` heads a line without a
// name.
GridTable table_with_heading(const ShownPanel& panel, const std::string& corner,
                             const std::string& content) {
  GridTable table{panel.title, panel.condition, {{{corner, ""}}}};
  for (const ShownLine& line : panel.lines)
    table.rows.front().push_back(
        {line.name.empty() ? content : line.name, load_words(line.points)});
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

// Lower for a rounder number: 10, then 5 and 20, then 3, then 15, then 7.5.
int roughness(double value) {
  int digits = 1;
  while (digits < 4 && in_digits(value, digits) != in_digits(value, 9)) ++digits;
  const double lead = value / std::pow(10, std::floor(std::log10(value) + 1e-9));
  const auto is_multiple = [&](double of) { return std::fabs(std::remainder(lead, of)) < 1e-6; };
  return 4 * digits - (lead < 1.01                                    ? 3
                       : is_multiple(5) || std::fabs(lead - 2) < 1e-6 ? 2
                       : is_multiple(0.5)                             ? 1
                                                                      : 0);
}

// The roundest value of each of `most` equal parts, in the order of the values.
std::vector<double> round_values(std::span<const double> values, std::size_t most) {
  if (values.size() <= most) return {values.begin(), values.end()};
  std::vector<double> out;
  out.reserve(most);
  for (std::size_t part = 0; part < most; ++part) {
    const std::size_t first = part * values.size() / most, end = (part + 1) * values.size() / most;
    out.push_back(std::ranges::min(values.subspan(first, end - first), {},
                                   [](double one) { return one > 0 ? roughness(one) : 0; }));
  }
  return out;
}

// What all cells of the heat map have in common.
struct CellStyle {
  bool marks_trips = false;
  std::vector<double> steps;
  SharedScope of_times, of_rates;
};

GridCell cell_of(const Conclusion& c, const MeasuredSetting& point, const CellStyle& style) {
  const Grid& grid = c.grid;
  const Limit* const miss = unseen_miss(c, point);
  const std::string state = miss == nullptr ? "" : point.by_limit[point.judged.target].state();
  const std::string sentence = unseen_miss_sentence(c, point);
  return {marked_rate_cell(grid, point) + style.of_rates.beside(point.rate) +
              (style.marks_trips && point.tripped != 0 ? kTrippedSign : ""),
          time_cell(c, point) + style.of_times.beside(point.time) +
              (miss == nullptr                            ? ""
               : grid.names_states && state != grid.state ? ", fails in " + state
                                                          : ", fails a limit"),
          !c.asked.limits.empty() && is_met(point) ? "met" : heat_of(point, style.steps), false,
          scope_lead(grid, point.rate) + "a " + alarm_word(grid) + " " +
              rate_phrase(grid.period, point.rate) + (sentence.empty() ? "" : ". " + sentence)};
}

GridTable setting_table(const Conclusion& conclusion, const ShownPanel& panel,
                        const CellStyle& style, std::size_t& shown) {
  const Grid& grid = conclusion.grid;
  const std::size_t dial = dial_of(grid, panel);
  GridTable table =
      table_with_heading(panel, grid.table.parameters[dial].name, alarm_word(grid) + "s");
  std::map<double, std::vector<const MeasuredSetting*>> by_value;
  for (std::size_t l = 0; l < panel.lines.size(); ++l) {
    for (const MeasuredSetting* point : panel.lines[l].points)
      by_value.try_emplace(value_in(grid, *point, dial).number, panel.lines.size(), nullptr)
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
  const std::vector<double> kept = round_values(
      by_value | std::views::keys | std::views::take(useful_rows) | std::ranges::to<std::vector>(),
      kMostDialRows);
  for (const auto& [value, points] : by_value) {
    const bool is_named = std::ranges::any_of(points, [&](const MeasuredSetting* point) {
      return point != nullptr &&
             (point == panel.choice || std::ranges::contains(panel.named, point));
    });
    if (!std::binary_search(kept.begin(), kept.end(), value) && !is_named) continue;
    std::vector<GridCell>& row = table.rows.emplace_back(1 + points.size());
    for (std::size_t l = 0; l < points.size(); ++l) {
      const MeasuredSetting* point = points[l];
      if (point == nullptr) continue;
      row.front().text = exact_value(grid, dial, value_in(grid, *point, dial));
      row[l + 1] = cell_of(conclusion, *point, style);
      row[l + 1].is_choice = point == panel.choice;
      shown += point->is_listed ? 1 : 0;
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
  CellStyle style{marks_trips, heat_steps(curves), SharedScope(grid), SharedScope(grid)};
  for (const MeasuredSetting* point : shown_points(curves)) {
    style.of_times.add(point->time);
    style.of_rates.add(point->rate);
  }
  std::size_t shown = 0;
  for (const ShownPanel& panel : curves.panels) {
    if (panel.detector) out.tables.push_back(setting_table(conclusion, panel, style, shown));
  }
  out.caption = "Each cell has the " + alarm_word(grid) + "s of " + rate_unit(grid) +
                style.of_rates.heading() + ", and below them the detection time (" +
                percentile_name(grid) + style.of_times.heading() + ").";
  out.has_all = shown >= grid.points.size();
  if (!out.has_all)
    out.caption += " These are " + readable_count(static_cast<double>(shown)) + " of " +
                   plural(grid.points.size(), "setting") + "; " +
                   conclusion.input.source.rows_file + " has all.";
  out.caption += " Redder cells have more " + alarm_word(grid) + "s, on a log scale.";
  if (has_targets) out.caption += " Green cells surely meet your limits.";
  if (conclusion.choice.best)
    out.caption += curves.choice_word.empty()
                       ? " The frame marks the choice."
                       : " The frame marks the " + curves.choice_word + " setting.";
  if (!conclusion.input.source.replayed)
    out.caption += " msg/s: the messages that all nodes together send in a second.";
  if (marks_trips)
    out.caption += std::string(kTrippedSign) + " marks a setting with further " + alarm_word(grid) +
                   "s during a one-off fault or a restart.";
  if (std::ranges::any_of(grid.points, is_rough)) out.caption += " " + rough_rate_note(grid);
  return out;
}

}  // namespace flatline::report
