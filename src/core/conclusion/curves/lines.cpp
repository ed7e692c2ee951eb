// Finds the lines of a grid, and writes and reads curves.csv.

#include "conclusion/curves/lines.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "conclusion/curves/joining.hpp"
#include "conclusion/grid/system_sums.hpp"
#include "results/counted_mark.hpp"
#include "results/own_files.hpp"
#include "results/store.hpp"
#include "sweep/dial.hpp"

namespace flatline::conclusion {
namespace {

// If the scenario varies no setting, each detector has a line around its own value.
std::optional<std::size_t> parameter_of_line(const Decision& c, const GridDetector& detector) {
  if (detector.dial || c.choice.settings > c.grid.detectors.size()) return detector.dial;
  for (const std::size_t p : detector.named) {
    if (c.grid.table.parameters[p].name == sweep::dial_of_kind(detector.kind)) return p;
  }
  return std::nullopt;
}

// The cells that name a setting. The wait of a ping stands in two columns.
std::vector<results::Cell> naming_cells(const Grid& grid, const MeasuredLine& line,
                                        const MeasuredSetting& point) {
  const GridDetector& detector = grid.detectors[point.detector];
  std::vector<results::Cell> row{point.is_listed ? results::Cell(point.cell) : results::Cell(),
                                 detector.kind, detector.label, line.state};
  for (std::size_t p = 0; p < grid.values.size(); ++p) {
    const bool moves = p == line.parameter ||
                       grid.id_of(line.points.front(), p) != grid.id_of(line.points.back(), p);
    row.emplace_back(moves && !point.is_listed ? results::cell_text(point.value)
                                               : grid.value_of(point, p).text);
  }
  return row;
}

}  // namespace

bool MeasuredLine::is_measured() const {
  constexpr std::size_t kDense = 40;
  const auto spans_step = [](const MeasuredSetting& a, const MeasuredSetting& b) {
    return !a.always_suspects && b.rate.has_mean() && a.rate.lo > b.rate.hi &&
           !may_join(a.time.mean, a.rate.lo, b.time.mean, b.rate.hi);
  };
  return !std::ranges::all_of(points, &MeasuredSetting::is_listed) ||
         (points.size() >= kDense &&
          std::ranges::adjacent_find(points, spans_step) == points.end());
}

std::vector<MeasuredSetting> MeasuredLine::listed() const {
  std::vector<MeasuredSetting> out = points;
  std::erase_if(out, [](const MeasuredSetting& point) { return !point.is_listed; });
  return out;
}

Estimate own_rate(const Grid& grid, const MeasuredSetting& point) {
  const bool is_worst = grid.has_worst_groups && !grid.is_of_cluster;
  return is_worst ? scaled_by(point.node_rate, 1 / kOnceAMonth) : point.monthly;
}

MeasuredLines listed_lines(const Decision& c) {
  constexpr std::size_t kMostRows = 20'000;
  const Grid& grid = c.grid;
  if (grid.facts.is_run || c.input.source.replayed || grid.rows > kMostRows) return {};
  std::map<std::vector<std::uint32_t>, MeasuredLine> lines;
  for (const MeasuredSetting& point : grid.points) {
    const GridDetector& detector = grid.detectors[point.detector];
    std::vector<std::uint32_t> key{point.condition, point.detector,
                                   detector.dial ? 0 : point.index};
    for (const std::size_t p : detector.panels) key.push_back(grid.id_of(point, p));
    if (detector.line) key.push_back(grid.id_of(point, *detector.line));
    MeasuredLine& line = lines[key];
    line.parameter = parameter_of_line(c, detector);
    line.state = point.rate.state();
    MeasuredSetting& own = line.points.emplace_back(point);
    own.watched = own.own_nodes;
    if (line.parameter) own.value = grid.value_of(point, *line.parameter).number;
    // In old tables, only the grid has the rate without one-off faults.
    if (!grid.has_worst_groups) own.monthly = scaled_by(point.node_rate, 1 / kOnceAMonth);
  }
  MeasuredLines out;
  for (auto& [key, line] : lines) add_points(grid, {}, out.emplace_back(std::move(line)));
  return out;
}

void add_points(const Grid& grid, const std::vector<MeasuredSetting>& more, MeasuredLine& line) {
  constexpr double kUsable = 0.2;  // of the rate of a setting that suspects all the time
  const std::vector<MeasuredSetting> listed = line.listed();
  // The grid may show another percentile or state. Its distance from p99 changes slowly.
  const auto beyond_p99 = [](const MeasuredSetting& one) { return one.time.mean - one.p99_s; };
  for (const MeasuredSetting& found : more) {
    const auto next = std::ranges::upper_bound(listed, found.value, {}, &MeasuredSetting::value);
    const MeasuredSetting& before = next == listed.begin() ? *next : next[-1];
    MeasuredSetting point = before;
    std::tie(point.is_listed, point.value, point.mean_s, point.p99_s, point.monthly) =
        std::tuple(false, found.value, found.mean_s, found.p99_s, found.monthly);
    point.node_rate.set(found.node_rate);
    take_worst_groups(grid, {before, next == listed.end() ? before : *next}, point);
    point.time.set({point.p99_s + interpolated(listed, point.value, beyond_p99)});
    const double nodes = grid.is_of_cluster ? point.watched : 1;
    point.rate.set(scaled_by(own_rate(grid, point), kOnceAMonth * nodes));
    point.always_suspects &= point.monthly.mean > kUsable * before.monthly.mean;
    line.points.push_back(point);
  }
  std::ranges::stable_sort(line.points, {}, &MeasuredSetting::value);
}

std::string curves_csv(const Grid& grid, const MeasuredLines& lines) {
  std::vector<std::string> columns(results::kLeadingColumns.begin(),
                                   results::kLeadingColumns.end());
  for (const results::Parameter& parameter : grid.table.parameters)
    columns.push_back(parameter.column);
  columns.insert(columns.end(), {"detection_time_mean_s", "detection_time_p99_s"});
  for (const std::string rate : {"false_alarms_per_node_month", results::kWorstGroupRate})
    columns.insert(columns.end(), {rate, rate + "_lo", rate + "_hi"});
  if (!grid.has_worst_groups) columns.resize(columns.size() - 3);
  std::string csv = results::write_csv({columns, {}});
  for (const MeasuredLine& line : lines) {
    for (const MeasuredSetting& point : line.points) {
      std::vector<results::Cell> row = naming_cells(grid, line, point);
      const Estimate all = point.monthly, worst = scaled_by(point.node_rate, 1 / kOnceAMonth);
      for (const double figure : {point.mean_s, point.p99_s, all.mean, all.lo, all.hi,
                                  worst.is_range() ? kAbsent : worst.mean, worst.lo, worst.hi})
        row.push_back(std::isnan(figure) ? results::Cell() : results::Cell(figure));
      row.resize(columns.size());
      results::append_csv_row(csv, row);
    }
  }
  return csv;
}

MeasuredLines stored_lines(const std::string& folder, const Decision& c) {
  MeasuredLines listed = listed_lines(c);
  const std::string path = folder + "/" + kCurvesFile;
  if (results::origin_of(path) == results::Origin::changed) return listed;
  const Result<std::string> text = results::read_file(path);
  if (!text) return listed;
  const Result<results::Table> table = results::read_csv(text.value());
  const std::size_t named = results::kLeadingColumns.size() + c.grid.values.size();
  if (!table || table.value().columns.size() < named) return listed;
  MeasuredLines lines = listed;
  auto row = table.value().rows.begin();
  const auto number = [&](std::size_t column) {
    return column < row->size() ? results::cell_number((*row)[column]).value_or(kAbsent) : kAbsent;
  };
  const auto rate = [&](std::size_t at) {
    return Estimate{number(at), number(at + 1), number(at + 2)};
  };
  for (MeasuredLine& line : lines) {
    std::vector<MeasuredSetting> more;
    for (std::size_t seen = 0; row != table.value().rows.end(); ++row) {
      if (!std::isnan(number(0))) {
        if (seen == line.points.size()) break;
        // Release 1.3 has derived this rate from the cluster's, so its last digit may differ.
        Estimate& own = line.points[seen++].monthly;
        if (std::fabs(number(named + 4) / own.hi - 1) < 1e-8) own = rate(named + 2);
        continue;
      }
      const double value = number(results::kLeadingColumns.size() + line.parameter.value_or(0));
      MeasuredSetting point = line.points.front();
      std::tie(point.is_listed, point.value, point.mean_s, point.p99_s, point.monthly) =
          std::tuple(false, value, number(named), number(named + 1), rate(named + 2));
      point.node_rate.set(scaled_by(rate(named + 5), kOnceAMonth));
      const std::vector<results::Cell> own =
          naming_cells(c.grid, line, std::isnan(value) ? line.points.front() : point);
      const auto is_same = [](const auto& a, const auto& b) {
        return results::cell_text(a) == results::cell_text(b);
      };
      if (!std::equal(own.begin(), own.end(), row->begin(), is_same)) break;
      if (own_rate(c.grid, point).has_hi()) more.push_back(point);
    }
    add_points(c.grid, more, line);
  }
  add_up_lines(c.grid, lines);
  // The file has the listed settings too, so it shows itself whether it is stale.
  return curves_csv(c.grid, lines) == text.value() ? lines : listed;
}

const MeasuredLine* measured_line(const MeasuredLines& lines, const MeasuredSetting& listed) {
  const auto is_it = [&](const MeasuredSetting& one) { return one.cell == listed.cell; };
  const auto line = std::ranges::find_if(
      lines, [&](const MeasuredLine& one) { return std::ranges::any_of(one.points, is_it); });
  return line != lines.end() && line->is_measured() ? &*line : nullptr;
}

}  // namespace flatline::conclusion
