// Reads the measures of a counted row back from its cells, and lets the estimate replace its rates.
#include "sweep/estimated_rows.hpp"

#include <cmath>
#include <map>
#include <tuple>
#include <vector>

#include "base/time_units.hpp"
#include "flatline/base/plain_math.hpp"
#include "flatline/qos/measures.hpp"
#include "flatline/sweep/rows.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "rare/teams/team_world.hpp"
#include "results/one_off_columns.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/axes.hpp"

namespace flatline::sweep {
namespace {

using NamedCells = std::map<std::string, results::Cell>;
using Measures = std::vector<qos::Estimate>;

// An estimate leaves out one-off faults, so it is compared with the run that lacks them.
std::string column_without_one_offs(const NamedCells& row, std::string_view measure) {
  const std::string recurring = results::recurring_column(measure);
  return row.contains(recurring) ? recurring : std::string(measure);
}

Measures measures_in(const NamedCells& row) {
  const auto number = [&](const std::string& column) {
    return row.contains(column) ? results::cell_number(row.at(column)) : std::nullopt;
  };
  Measures out;
  for (const qos::MeasureInfo& measure : qos::measures()) {
    const std::string column = column_without_one_offs(row, measure.name);
    out.push_back({number(column), number(column + "_lo"), number(column + "_hi")});
  }
  return out;
}

void put(const qos::Estimate& measure, const std::string& column, NamedCells& row) {
  row[column] = results::cell_of(measure.mean);
  row[column + "_lo"] = results::cell_of(measure.lo);
  row[column + "_hi"] = results::cell_of(measure.hi);
}

// The Poisson count whose lower bound lies as far below it. This solves the approximation of Wilson
// and Hilferty, lo / mean = (1 - 1 / 9n - 1.96 / 3 sqrt(n))^3, for n.
double separate_events(const qos::Estimate& rate) {
  constexpr double kThirdOfZ = 1.96 / 3;
  if (!(rate.lo > 0 && rate.lo < rate.mean)) return 0;
  const double below = 1 - plain_exp(plain_log(*rate.lo / *rate.mean) / 3);
  const double inverse_root = 4.5 * (std::sqrt(kThirdOfZ * kThirdOfZ + below / 2.25) - kThirdOfZ);
  return 1 / (inverse_root * inverse_root);
}

// How many pairs or nodes a row watches while all are up.
double watched_by(const World& world, const sim::JudgedRow& row) {
  const scenario::Scenario& scenario = world.scenario;
  if (rare::is_coupled(scenario))
    return rare::TeamWorld(scenario, settings_in(world.cells)).watched_by(row);
  const std::size_t monitors = scenario.push.monitors_of(scenario.push.first_watched()).size();
  return static_cast<double>(watched_in_all(scenario) * (row.state > State::dead ? 1 : monitors));
}

// A table has no exposure, but its rates are multiples of each other.
Exposure exposure_of(const Measures& measures, const World& world, const sim::JudgedRow& row) {
  const auto of = [&](std::string_view name) { return measures[qos::measure_index(name)]; };
  const qos::Estimate hourly = of("mistake_rate_per_hour");
  const auto times_hourly = [&](const qos::Estimate& rate) {
    return hourly.mean > 0 ? rate.mean.value_or(0) / *hourly.mean
           : hourly.hi > 0 ? rate.hi.value_or(0) / *hourly.hi
                           : 0;
  };
  Exposure out{times_hourly(of("false_alarms_per_cluster_week")),
               times_hourly(of("mistakes_per_heartbeat")), 0, separate_events(hourly)};
  if (out.events > 0) out.months = out.events / (*hourly.mean * units::kHoursPerMonth);
  // A run that is too short for a bound has no rate at all.
  if (out.weekly == 0) out.weekly = units::kHoursPerWeek * watched_by(world, row);
  return out;
}

void add_estimate(const Estimated& estimated, const World& world, const sim::JudgedRow& judged,
                  NamedCells& row) {
  const Measures counted = measures_in(row);
  Measures measures = counted;
  estimated.replace_rates(measures, judged.tallied, exposure_of(counted, world, judged));
  const bool is_estimated = estimated.why_counted(judged.tallied, measures).empty();
  for (std::size_t m = 0; m < measures.size(); ++m) {
    const std::string_view name = qos::measures()[m].name;
    const qos::Estimate &now = measures[m], &before = counted[m];
    if (std::tie(now.mean, now.lo, now.hi) == std::tie(before.mean, before.lo, before.hi)) continue;
    put(now, column_without_one_offs(row, name), row);
    if (is_estimated) put(now, std::string(name), row);
  }
  // The count has tried the faults that come once. The estimate adds those that repeat a few times.
  std::vector<std::string> faults = estimated.one_offs(judged.tallied, measures);
  const std::string known = results::cell_text(row["tripped_by"]);
  std::erase_if(faults, [&](const std::string& one) {
    return ("; " + known + "; ").find("; " + one + "; ") != std::string::npos;
  });
  if (!known.empty()) faults.insert(faults.begin(), known);
  const std::vector<std::string> columns = estimate_columns();
  const std::vector<results::Cell> cells = estimated.cells(judged.tallied, measures);
  for (std::size_t c = 0; c < columns.size(); ++c) row[columns[c]] = cells[c];
  row["tripped_by"] = results::tripped_by_text(faults);
}

}  // namespace

std::optional<std::string> estimated_lines(const Plan& plan, std::size_t w,
                                           const results::Table& counted, std::size_t first,
                                           const rare::GoOn& go_on, Cores& cores) {
  World world = plan.world(w);
  world.scenario = rare::without_one_offs(std::move(world.scenario));
  const std::optional<Estimated> estimated = Estimated::of(world, go_on, &cores);
  if (!estimated) return std::nullopt;
  const std::vector<std::string> columns = cell_columns(plan);
  std::string lines;
  for (const sim::JudgedRow& judged : judged_rows(world)) {
    NamedCells row;
    for (std::size_t c = 0; c < counted.columns.size(); ++c)
      row[counted.columns[c]] = counted.rows[first][c];
    ++first;
    add_estimate(*estimated, world, judged, row);
    std::vector<results::Cell> cells(columns.size());
    for (std::size_t c = 0; c < columns.size(); ++c) cells[c] = row[columns[c]];
    results::append_csv_row(lines, cells);
  }
  return lines;
}

}  // namespace flatline::sweep
