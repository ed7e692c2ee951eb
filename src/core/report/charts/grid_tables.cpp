// Builds two tables for each panel: a heat map of its settings, and the fastest setting by limit.
#include "report/charts/grid_tables.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>

#include "base/evenly.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/conclusion.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/grid/grid_roles.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/rates.hpp"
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
    const auto [least, most] = std::ranges::minmax_element(line.points, {}, &GridPoint::messages);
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
  for (const GridPoint* point : shown_points(curves)) {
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

std::string heat_of(const GridPoint& point, const std::vector<double>& steps) {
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
  std::map<double, std::vector<const GridPoint*>> by_value;
  for (std::size_t l = 0; l < panel.lines.size(); ++l) {
    for (const GridPoint* point : panel.lines[l].points)
      by_value.try_emplace(grid.value_of(*point, dial).number, panel.lines.size(), nullptr)
          .first->second[l] = point;
  }
  // Of many dial values, only a few beyond the last false alarm are worth a row.
  constexpr std::size_t kQuietRows = 3;
  std::size_t useful_rows = kMostDialRows, place = 0;
  for (const auto& [value, points] : by_value) {
    ++place;
    if (std::ranges::any_of(points,
                            [](const GridPoint* p) { return p != nullptr && p->rate.has_mean(); }))
      useful_rows = std::max(useful_rows, place + kQuietRows);
  }
  const std::vector<std::size_t> kept =
      evenly(std::min(useful_rows, by_value.size()), kMostDialRows);
  is_thinned = is_thinned || kept.size() < by_value.size();
  std::size_t number = 0;
  for (const auto& [value, points] : by_value) {
    const bool has_choice =
        panel.choice != nullptr && std::count(points.begin(), points.end(), panel.choice) > 0;
    if (!std::binary_search(kept.begin(), kept.end(), number++) && !has_choice) continue;
    std::vector<GridCell>& row = table.rows.emplace_back(1 + points.size());
    for (std::size_t l = 0; l < points.size(); ++l) {
      const GridPoint* point = points[l];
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

// Whether the printed time also covers the upper end of its confidence interval.
bool is_time_bound(const GridPoint& point) {
  return std::isfinite(point.time.hi) && time_rounded_up(point.time.hi) == time_cell(point);
}

// What `--at-most` with this limit would pick from some lines; null if none of their settings keeps
// the limit. A setting that lacks the headroom for the user's own limit lacks it for a lower one.
const GridPoint* fastest_keeping(const Conclusion& c, std::span<const ShownLine> lines, double most,
                                 bool surely = true) {
  const bool needs_headroom = most <= kRoundingOfLimit * quiet_limit(c.grid, c.asked);
  Candidates all;
  for (const ShownLine& line : lines) {
    for (const GridPoint* point : line.points) {
      if ((surely ? surely_keeps(*point, most) : seems_to_keep(*point, most)) &&
          is_usable(*point) && std::isfinite(point->time.mean) &&
          !(needs_headroom && c.lacks_headroom(point->cell)))
        all.push_back(point);
    }
  }
  return all.empty() ? nullptr : pick(c.grid, Preference::fast, all);
}

// The usual limits, down to the first that no setting surely meets, and the user's own limit.
std::vector<double> limits_to_show(const Curves& curves, const Conclusion& c) {
  std::vector<double> limits{kOnceAnHour, kOnceADay, kOnceAWeek, kOnceAMonth, kOnceAYear};
  const auto is_asked = [&](double most) {
    return curves.is_asked && std::fabs(most / curves.most - 1) < 1e-3;
  };
  if (curves.is_asked && curves.most > 0 && std::ranges::none_of(limits, is_asked))
    limits.push_back(curves.most);
  std::sort(limits.rbegin(), limits.rend());
  const auto is_kept = [&](double most) {
    return std::ranges::any_of(curves.panels, [&](const ShownPanel& panel) {
      return panel.detector && fastest_keeping(c, panel.lines, most) != nullptr;
    });
  };
  if (is_kept(kOnceAWeek) && !is_asked(kOnceAnHour)) std::erase(limits, kOnceAnHour);
  const auto open = std::find_if_not(limits.begin(), limits.end(), is_kept);
  if (open != limits.end())
    limits.erase(std::remove_if(open + 1, limits.end(), std::not_fn(is_asked)), limits.end());
  return limits;
}

}  // namespace

GridTables setting_tables(const Curves& curves, const Conclusion& conclusion) {
  const Grid& grid = *curves.grid;
  const auto is_tripped = [](const GridPoint& point) { return point.tripped != 0; };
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
                "). Darker cells have more " + alarm_word(grid) + "s, on a log scale.";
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

GridTables limit_tables(const Curves& curves, const Conclusion& c) {
  const Grid& grid = *curves.grid;
  const std::vector<double> limits = limits_to_show(curves, c);
  GridTables out;
  bool has_doubt = false, has_none = false, has_best = false;
  for (const ShownPanel& panel : curves.panels) {
    if (!panel.detector) continue;
    const std::size_t dial = dial_of(grid, panel);
    GridTable& table = out.tables.emplace_back(
        table_with_heading(panel, "at most", grid.table.parameters[dial].name));
    table.title += ": which " + grid.table.parameters[dial].name;
    for (const double most : limits) {
      // Headroom was tried for the shortlist alone, so no other setting may be called the best.
      const GridPoint* fastest =
          c.asked.preferred ? nullptr : fastest_keeping(c, panel.lines, most);
      has_best = has_best || fastest != nullptr;
      std::vector<GridCell>& row = table.rows.emplace_back(1, GridCell{limit_said(most), ""});
      for (const ShownLine& line : panel.lines) {
        const GridPoint* const sure = fastest_keeping(c, {&line, 1}, most);
        const GridPoint* point =
            sure != nullptr ? sure : fastest_keeping(c, {&line, 1}, most, false);
        has_none = has_none || point == nullptr;
        has_doubt = has_doubt || point != sure;
        if (point == nullptr) {
          row.push_back({"none", "", "empty"});
          continue;
        }
        row.push_back(
            {exact_value(grid, dial, grid.value_of(*point, dial)) + (point == sure ? "" : "?"),
             (is_time_bound(*point) ? "\u2264 " : "\u2248 ") + time_cell(*point),
             point == fastest ? "best"
             : point == sure  ? "heat0"
                              : "unsure",
             false, "a " + alarm_word(grid) + " " + rate_phrase(grid.period, point->rate)});
      }
    }
  }
  // A table that is nearly all "none" says less than the curves.
  std::erase_if(out.tables, [](const GridTable& table) {
    std::ptrdiff_t all = 0, none = 0;
    for (const std::vector<GridCell>& row : std::span(table.rows).subspan(1)) {
      all += std::ssize(row) - 1;
      none += std::ranges::count(row, "none", &GridCell::text);
    }
    return 4 * none > 3 * all;
  });
  if (out.tables.empty()) return {};
  out.caption =
      "Pick the row of the " + alarm_word(grid) + "s that you accept for " + rate_unit(grid) +
      ". Each cell has the fastest setting that surely keeps that limit, and its detection time (" +
      percentile_name(grid) +
      "). A time with \u2264 is an upper bound, and one with \u2248 may be longer.";
  if (has_best) out.caption += " Blue is the fastest of its row.";
  if (c.asked.preferred)
    out.caption += " Headroom is not proved here: ask with --at-most for that.";
  if (has_doubt)
    out.caption +=
        " A question mark means that the measured rate keeps the limit, but the true rate may not.";
  if (has_none) out.caption += " none: no value that was tried kept the limit.";
  if (std::ranges::any_of(curves.panels, [](const ShownPanel& p) { return p.hidden_lines > 0; }))
    out.caption += " Only the lines of the curves are compared here.";
  return out;
}

}  // namespace flatline::report
