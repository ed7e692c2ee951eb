// Finds the lines of a grid, and writes and reads curves.csv.

#include "report/grid/dial_lines.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "report/grid/system_sums.hpp"
#include "report/text/rates.hpp"
#include "results/counted_mark.hpp"
#include "results/own_files.hpp"
#include "results/store.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kLeadingColumns = 4;

// If the scenario varies no setting, each detector has a line around its own value.
std::optional<std::size_t> dial_of_line(const Conclusion& c, const GridDetector& detector) {
  if (detector.dial || !c.asked.dial_of || c.choice.settings > c.grid.detectors.size())
    return detector.dial;
  for (const std::size_t p : detector.named) {
    if (c.grid.table.parameters[p].name == c.asked.dial_of(detector.kind)) return p;
  }
  return std::nullopt;
}

// The cells that name a setting. The wait of a ping stands in two columns.
std::vector<results::Cell> naming_cells(const Grid& grid, const DialLine& line,
                                        const DialPoint& point) {
  const GridDetector& detector = grid.detectors[point.at.detector];
  std::vector<results::Cell> row{point.is_listed ? results::Cell(point.at.cell) : results::Cell(),
                                 detector.kind, detector.label, line.state};
  for (std::size_t p = 0; p < grid.values.size(); ++p) {
    const bool moves = p == line.dial || grid.id_of(line.points.front().at, p) !=
                                             grid.id_of(line.points.back().at, p);
    row.emplace_back(moves && !point.is_listed ? results::cell_text(point.value)
                                               : grid.value_of(point.at, p).text);
  }
  return row;
}

}  // namespace

bool DialLine::is_measured() const {
  constexpr std::size_t kDense = 40;
  return points.size() >= kDense || !std::ranges::all_of(points, &DialPoint::is_listed);
}

std::vector<DialPoint> DialLine::listed() const {
  std::vector<DialPoint> out = points;
  std::erase_if(out, [](const DialPoint& point) { return !point.is_listed; });
  return out;
}

Estimate own_rate(const Grid& grid, const DialPoint& point) {
  const bool is_worst = grid.has_worst_groups && !grid.is_of_cluster;
  return is_worst ? scaled_by(point.at.node_rate, 1 / kOnceAMonth) : point.monthly;
}

DialLines listed_lines(const Conclusion& c) {
  constexpr std::size_t kMostRows = 20'000;
  const Grid& grid = c.grid;
  if (grid.facts.is_run || c.input.source.replayed || grid.rows > kMostRows) return {};
  std::map<std::int64_t, std::vector<std::pair<std::string, DialPoint>>> rows;  // by cell
  const auto done = c.input.cells([&](const results::Table& batch) -> Result<std::monostate> {
    const Result<Rows> read = read_rows(batch);
    if (!read) return read.problems();
    for (const Row& row : read.value().rows) {
      DialPoint& own = rows[row.cell].emplace_back(row.state, DialPoint{{}, true}).second;
      own.mean_s = row.of(Measure::detection_mean).mean;
      own.p99_s = row.of(Measure::detection_p99).mean;
      own.monthly = without_one_offs(row).of(Measure::alarms_of_node);
      own.at.watched = row.of(Measure::alarms_of_cluster).hi * kOnceAWeek /
                       (row.of(Measure::alarms_of_node).hi * kOnceAMonth);
    }
    return std::monostate{};
  });
  if (!done) return {};
  std::map<std::vector<std::uint32_t>, DialLine> lines;
  for (const GridPoint& point : grid.points) {
    const GridDetector& detector = grid.detectors[point.detector];
    std::vector<std::uint32_t> key{point.condition, point.detector,
                                   detector.dial ? 0 : point.index};
    for (const std::size_t p : detector.panels) key.push_back(grid.id_of(point, p));
    if (detector.line) key.push_back(grid.id_of(point, *detector.line));
    DialLine& line = lines[key];
    line.dial = dial_of_line(c, detector);
    DialPoint& own = line.points.emplace_back();
    std::tie(line.state, own) = rows.at(point.cell).at(point.row);
    own.at.watched = std::exchange(own.at, point).watched;
    if (line.dial) own.value = grid.value_of(point, *line.dial).number;
    // In old tables, only the grid has the rate without one-off faults.
    if (!grid.has_worst_groups) own.monthly = scaled_by(point.node_rate, 1 / kOnceAMonth);
  }
  DialLines out;
  for (auto& [key, line] : lines) add_points(grid, {}, out.emplace_back(std::move(line)));
  return out;
}

void add_points(const Grid& grid, std::vector<DialPoint> more, DialLine& line) {
  constexpr double kUsable = 0.2;  // of the rate of a setting that suspects all the time
  const std::vector<DialPoint> listed = line.listed();
  // The grid may show another percentile or state. Its distance from p99 changes slowly.
  const auto beyond_p99 = [](const DialPoint& one) { return one.at.time.mean - one.p99_s; };
  for (DialPoint& point : more) {
    const auto next = std::ranges::upper_bound(listed, point.value, {}, &DialPoint::value);
    const DialPoint& before = next == listed.begin() ? *next : next[-1];
    point.at.node_rate = std::exchange(point.at, before.at).node_rate;
    point.at.time = {point.p99_s + interpolated(listed, point.value, beyond_p99)};
    const double nodes = grid.is_of_cluster ? point.at.watched : 1;
    point.at.rate = scaled_by(own_rate(grid, point), kOnceAMonth * nodes);
    point.at.always_suspects &= point.monthly.mean > kUsable * before.monthly.mean;
    line.points.push_back(point);
  }
  std::ranges::stable_sort(line.points, {}, &DialPoint::value);
}

std::string curves_csv(const Grid& grid, const DialLines& lines) {
  std::vector<std::string> columns{"cell", "kind", "label", "state"};
  for (const Parameter& parameter : grid.table.parameters) columns.push_back(parameter.column);
  columns.insert(columns.end(), {"detection_time_mean_s", "detection_time_p99_s"});
  for (const std::string rate : {"false_alarms_per_node_month", results::kWorstGroupRate})
    columns.insert(columns.end(), {rate, rate + "_lo", rate + "_hi"});
  if (!grid.has_worst_groups) columns.resize(columns.size() - 3);
  std::string csv = results::write_csv({columns, {}});
  for (const DialLine& line : lines) {
    for (const DialPoint& point : line.points) {
      std::vector<results::Cell> row = naming_cells(grid, line, point);
      const Estimate all = point.monthly, worst = scaled_by(point.at.node_rate, 1 / kOnceAMonth);
      for (const double figure : {point.mean_s, point.p99_s, all.mean, all.lo, all.hi,
                                  worst.is_range() ? kAbsent : worst.mean, worst.lo, worst.hi})
        row.push_back(std::isnan(figure) ? results::Cell() : results::Cell(figure));
      row.resize(columns.size());
      results::append_csv_row(csv, row);
    }
  }
  return csv;
}

DialLines stored_lines(const std::string& folder, const Conclusion& c) {
  DialLines listed = listed_lines(c);
  const std::string path = folder + "/" + kCurvesFile;
  if (results::origin_of(path) == results::Origin::changed) return listed;
  const Result<std::string> text = results::read_file(path);
  if (!text) return listed;
  const Result<results::Table> table = results::read_csv(text.value());
  const std::size_t named = kLeadingColumns + c.grid.values.size();
  if (!table || table.value().columns.size() < named) return listed;
  DialLines lines = listed;
  auto row = table.value().rows.begin();
  const auto number = [&](std::size_t column) {
    return column < row->size() ? results::cell_number((*row)[column]).value_or(kAbsent) : kAbsent;
  };
  const auto rate = [&](std::size_t at) {
    return Estimate{number(at), number(at + 1), number(at + 2)};
  };
  for (DialLine& line : lines) {
    std::vector<DialPoint> more;
    for (std::size_t seen = 0; row != table.value().rows.end(); ++row) {
      if (!std::isnan(number(0))) {
        if (seen == line.points.size()) break;
        // Release 1.3 has derived this rate from the cluster's, so its last digit may differ.
        Estimate& own = line.points[seen++].monthly;
        if (std::fabs(number(named + 4) / own.hi - 1) < 1e-8) own = rate(named + 2);
        continue;
      }
      const double value = number(kLeadingColumns + line.dial.value_or(0));
      DialPoint point{line.points[0].at, false,          value, number(named),
                      number(named + 1), rate(named + 2)};
      point.at.node_rate = scaled_by(rate(named + 5), kOnceAMonth);
      const std::vector<results::Cell> own =
          naming_cells(c.grid, line, std::isnan(value) ? line.points.front() : point);
      const auto is_same = [](const auto& a, const auto& b) {
        return results::cell_text(a) == results::cell_text(b);
      };
      if (!std::equal(own.begin(), own.end(), row->begin(), is_same)) break;
      if (own_rate(c.grid, point).has_hi()) more.push_back(point);
    }
    add_points(c.grid, std::move(more), line);
  }
  add_up_lines(c.grid, lines);
  // The file has the listed settings too, so it shows itself whether it is stale.
  return curves_csv(c.grid, lines) == text.value() ? lines : listed;
}

std::string setting_name_at(Grid grid, const DialLine& line, double value) {
  const GridPoint& point = line.points.front().at;
  const std::size_t dial = line.dial.value();
  const std::string text = format_number(value);
  grid.values[dial][grid.id_of(point, dial)] = {text, value,
                                                parameter_value(grid.table.parameters[dial], text)};
  return setting_name(grid, point);
}

const DialLine* measured_line(const DialLines& lines, const GridPoint& listed) {
  const auto is_it = [&](const DialPoint& one) { return one.at.cell == listed.cell; };
  const auto line = std::ranges::find_if(
      lines, [&](const DialLine& one) { return std::ranges::any_of(one.points, is_it); });
  return line != lines.end() && line->is_measured() ? &*line : nullptr;
}

}  // namespace flatline::report
