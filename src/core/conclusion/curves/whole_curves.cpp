// The true curve of a timeout is a staircase. A first round spreads points evenly along each line,
// and a second adds points where the rate falls. Each round measures one short world.

#include "conclusion/curves/whole_curves.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <mutex>
#include <utility>

#include "base/budgets.hpp"
#include "base/plain_math.hpp"
#include "base/rates.hpp"
#include "conclusion/curves/lines.hpp"
#include "conclusion/grid/system_sums.hpp"
#include "conclusion/trials/findings.hpp"
#include "conclusion/trials/node_groups.hpp"
#include "conclusion/trials/rerun.hpp"
#include "detect/program.hpp"
#include "random/kept_laws.hpp"
#include "rare/scripted.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::conclusion {

// Gives a detector any value of a line's parameter.
class LineParameter {
 public:
  // Empty unless the line's settings share a simulation, and differ in one continuous parameter.
  static std::optional<LineParameter> of(const sweep::Plan& plan, const Grid& grid,
                                         const MeasuredLine& line);

  // Empty if the detector refuses the value.
  [[nodiscard]] std::optional<sweep::Cell> at(double value) const;
  // With one of the listed settings as its cell.
  [[nodiscard]] const sweep::World& world() const { return world_; }

 private:
  sweep::World world_;
  std::size_t parameter_ = 0;
};

namespace {

constexpr std::size_t kMostLines = 100;
constexpr int kPointDigits = 4;

double value_along(double from, double to, double part) {
  return from > 0 ? from * plain_exp(part * plain_log(to / from)) : from + part * (to - from);
}

// The number with the fewest digits between two others, as near to `value` as such a number is.
double roundest(double value, double least, double most) {
  for (int digits = 1; digits < kPointDigits; ++digits) {
    if (const double round = in_digits(value, digits); round >= least && round <= most)
      return round;
  }
  return in_digits(value, kPointDigits);
}

// The logarithm of the larger over the smaller, or 0 if that is unknown.
double log_distance(double a, double b) {
  return a > 0 && b > 0 && std::isfinite(a + b) ? std::fabs(plain_log(a / b)) : 0;
}

// The values of a round. `reach` is the monthly rate at which a line ends.
std::vector<double> further_values(const Grid& grid, const MeasuredLine& line, bool is_first,
                                   double reach) {
  constexpr double kAround = 3, kOfTime = 0.07, kOfRate = 1.2, kSteep = 0.8, kFewest = 16,
                   kMost = 32;
  std::vector<MeasuredSetting> known = line.points;
  std::vector<double> out;
  // Readers look for 7 s, and not for 7.071 s.
  const auto add = [&](double from, double to, double step, double parts) {
    out.push_back(
        roundest(value_along(from, to, step / parts),
                 value_along(from, to, (step - (step == 1 ? 0.9 : 0.5)) / parts),
                 value_along(from, to, (step + (step + 1 == parts ? 0.9 : 0.5)) / parts)));
  };
  if (known.size() == 1) {
    const double own = known.front().value;
    for (double step = 0; step <= kMost && own > 0; ++step)
      add(own / kAround, own * kAround, step, kMost);
  }
  const auto is_beyond = [&](const MeasuredSetting& one) {
    return !(own_rate(grid, one).mean > reach);
  };
  const auto height_of = [&](const MeasuredSetting& one) {
    return own_rate(grid, one).has_mean() ? own_rate(grid, one).mean : own_rate(grid, one).hi;
  };
  while (known.size() > 1 && is_beyond(known.back()) && is_beyond(known.end()[-2]))
    known.pop_back();
  for (std::size_t i = 1; i < known.size(); ++i) {
    const MeasuredSetting &a = known[i - 1], &b = known[i];
    const double fall = log_distance(height_of(a), height_of(b));
    const double even = std::max({log_distance(a.mean_s, b.mean_s) / kOfTime, fall / kOfRate,
                                  kFewest / static_cast<double>(known.size() - 1)});
    const double parts = std::ceil(is_first ? std::min(even, kMost) : std::min(fall / kSteep, 5.0));
    for (double step = 1; step < parts; ++step) add(a.value, b.value, step, parts);
  }
  out.erase(std::unique(out.begin(), out.end()), out.end());
  std::erase_if(out, [&](double value) {
    return std::ranges::count(known, value, &MeasuredSetting::value) > 0;
  });
  return out;
}

// A few nodes stand for all that are alike. Without an estimate, the whole run is counted again.
void shrink(sweep::World& world) {
  constexpr std::size_t kNodes = 2;
  constexpr std::int64_t kHeartbeats = 20'000, kFewestIntervals = 100;
  scenario::Scenario& scenario = world.scenario;
  if (!scenario.down_to) return prepare_rerun(world, {});
  scenario = rare::recurring_part(std::move(scenario));
  if (const std::vector<NodeId>& all = scenario.push.from;
      unlike_groups(scenario).empty() && all.size() > kNodes)
    watch_only(scenario, {all.begin(), all.begin() + kNodes});
  const auto pairs =
      static_cast<std::int64_t>(scenario.push.from.size() * scenario.push.most_monitors());
  scenario.duration = std::min(scenario.push.interval, kLongestTime / kHeartbeats / 2) *
                      std::max(kFewestIntervals, kHeartbeats / pairs);
  scenario.replications = 1;
}

// A point for each cell, or none if the work is stopped. A doubtful rate stays empty.
std::vector<MeasuredSetting> measure_cells(sweep::World world, std::vector<MeasuredSetting> points,
                                           const std::string& state, bool is_of_cluster,
                                           double most_ns, const sweep::Control& control) {
  shrink(world);
  if (count_ns(world) > most_ns) return {};
  sweep::Want want{
      .times = false,
      .one_offs = false,
      .groups = !is_of_cluster,
      .states = {{.state = state, .precision = rare::Precision::of_curve, .reads_others = false}},
      .most_ns = most_ns};
  for (const MeasuredSetting& point : points) want.only_timed.push_back(point.is_listed);
  sweep::Budget unlimited;
  const std::vector<sweep::SettingRows> rows =
      evaluate(world, want, unlimited, control).value_or(std::vector<sweep::SettingRows>());
  if (rows.empty()) return {};
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const results::Row& row = row_in_state(rows[i], state);
    if (row.never_trusts()) continue;
    points[i].mean_s = row.of(results::Measure::detection_mean).mean;
    points[i].p99_s = row.of(results::Measure::detection_p99).mean;
    if (!row.counted_because.empty()) continue;
    points[i].monthly = row.of(results::Measure::alarms_of_node);
    points[i].node_rate.set(row.worst.value_or(Estimate{}));
  }
  return points;
}

// `found` begins with the listed settings. Their times in the table correct those of the short
// count. Returns false if too many points have no rate for the line to count as measured.
bool extend_line(const Grid& grid, std::span<const MeasuredSetting> found, MeasuredLine& line) {
  constexpr std::size_t kOneIn = 5;
  std::vector<MeasuredSetting> errors = line.listed(), more;
  for (std::size_t i = 0; i < errors.size(); ++i) {
    errors[i].mean_s -= found[i].mean_s;
    errors[i].p99_s -= found[i].p99_s;
  }
  const bool has_ranges = std::ranges::any_of(
      errors, [&](const MeasuredSetting& one) { return own_rate(grid, one).is_range(); });
  for (MeasuredSetting point : found.subspan(errors.size())) {
    point.mean_s += interpolated(errors, point.value, std::mem_fn(&MeasuredSetting::mean_s));
    point.p99_s += interpolated(errors, point.value, std::mem_fn(&MeasuredSetting::p99_s));
    Estimate &all = point.monthly, &worst = point.node_rate;
    for (double* figure : {&point.mean_s, &point.p99_s, &all.mean, &all.lo, &all.hi, &worst.mean,
                           &worst.lo, &worst.hi})
      *figure = std::isfinite(*figure) ? in_digits(*figure, kPointDigits + 1) : kAbsent;
    worst = scaled_by(worst, kOnceAMonth);
    // A range counts with its upper end, which would be a spike beside measured groups.
    const Estimate rate = own_rate(grid, point);
    if (rate.has_hi() && (!rate.is_range() || has_ranges)) more.push_back(point);
  }
  const std::size_t tried = found.size() - errors.size(), failed = tried - more.size();
  add_points(grid, more, line);
  // One point that has only a bound shows where the line ends.
  const auto repeats = [&](const MeasuredSetting& a, const MeasuredSetting& b) {
    return !own_rate(grid, a).has_mean() && !own_rate(grid, b).has_mean() && !b.is_listed;
  };
  for (std::size_t i = line.points.size(); i-- > 1;) {
    if (repeats(line.points[i - 1], line.points[i]))
      line.points.erase(line.points.begin() + static_cast<std::ptrdiff_t>(i));
  }
  return kOneIn * failed <= std::max(tried, line.points.size());
}

using LinesOfWorld = std::vector<std::pair<MeasuredLine*, LineParameter>>;

void measure_world(const Grid& grid, LinesOfWorld lines, double most_ns,
                   const sweep::Control& control) {
  constexpr double kBelowReach = 0.4;  // The axis of a chart ends there.
  sweep::World world = lines.front().second.world();
  const std::optional<std::string> down_to = world.scenario.down_to;
  const double reach = down_to ? kBelowReach * scenario::parse_down_to(*down_to).value() : 0;
  for (const bool is_first : {true, false}) {
    world.cells.clear();
    std::vector<MeasuredSetting> points;
    std::vector<std::size_t> ends{0};
    for (const auto& [line, dial] : lines) {
      std::vector<MeasuredSetting> own = line->listed();
      for (const double value : further_values(grid, *line, is_first, reach)) {
        own.emplace_back().value = value;
        own.back().is_listed = false;
      }
      for (const MeasuredSetting& point : own) {
        const std::optional<sweep::Cell> cell = dial.at(point.value);
        if (!cell) continue;
        world.cells.push_back(*cell);
        points.push_back(point);
      }
      ends.push_back(points.size());
    }
    if (std::ranges::all_of(points, &MeasuredSetting::is_listed)) continue;
    points = measure_cells(world, std::move(points), lines.front().first->state, grid.is_of_cluster,
                           most_ns / 2, control);
    for (std::size_t l = lines.size(); l-- > 0;) {
      MeasuredLine& line = *lines[l].first;
      if (!points.empty() &&
          extend_line(grid, std::span(points).subspan(ends[l], ends[l + 1] - ends[l]), line))
        continue;
      line.points = line.listed();
      lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(l));
    }
  }
}

// With `only_beside`, it measures only the line of that setting, and those that share its world.
void measure_lines(const sweep::Plan& plan, const Grid& grid, MeasuredLines& lines,
                   const std::optional<MeasuredSetting>& only_beside,
                   const sweep::Control& control) {
  constexpr double kWellCounted = 4;
  const auto is_known = [&](const MeasuredSetting& one) {
    return one.is_estimated || own_rate(grid, one).hi < kWellCounted * own_rate(grid, one).lo;
  };
  const auto outline = [&](const MeasuredSetting& one) {
    return &outline_of_cell(plan, static_cast<std::size_t>(one.cell));
  };
  const auto is_wanted = [&](const MeasuredSetting& one) {
    return !only_beside || outline(one) == outline(*only_beside) ||
           is_same_setting(grid, one, *only_beside);
  };
  std::map<std::pair<std::size_t, std::string>, LinesOfWorld> by_world;
  for (MeasuredLine& line : lines) {
    if (std::ranges::none_of(line.listed(), is_wanted)) continue;
    if (line.is_measured() || !(grid.is_estimated || std::ranges::all_of(line.points, is_known)))
      continue;
    if (auto dial = LineParameter::of(plan, grid, line))
      by_world[{dial->world().first_cell, line.state}].emplace_back(&line, *dial);
  }
  const auto worlds = static_cast<double>(by_world.size());
  std::mutex telling;
  double done = 0;
  sweep::Cores cores(control.further_jobs());
  cores.for_each(by_world.size(), [&](std::size_t w) {
    measure_world(grid, std::next(by_world.begin(), static_cast<std::ptrdiff_t>(w))->second,
                  budget::kCurvesNs / worlds, {.stop = control.stop, .cores = &cores});
    const std::lock_guard lock(telling);
    control.report(++done / worlds);
  });
  add_up_lines(grid, lines);
}

}  // namespace

std::optional<LineParameter> LineParameter::of(const sweep::Plan& plan, const Grid& grid,
                                               const MeasuredLine& line) {
  const std::vector<MeasuredSetting> listed = line.listed();
  std::vector<std::size_t> cells;
  for (const MeasuredSetting& point : listed) {
    cells.push_back(static_cast<std::size_t>(point.cell));
    if (!line.parameter || std::isnan(point.value) ||
        &outline_of_cell(plan, cells.back()) != &outline_of_cell(plan, cells.front()))
      return std::nullopt;
  }
  LineParameter out;
  out.world_ = world_of_cells(plan, cells);
  const detect::DetectorInfo& info = *out.world_.cells.front().judged.info;
  const std::string& key = grid.facts.columns[line.parameter.value()].key;
  const auto parameter = std::ranges::find(info.parameters, key, &detect::ParameterInfo::name);
  if (!are_pairs_independent(out.world_.scenario) || detect::has_to_be_asked(info) ||
      parameter == info.parameters.end() || parameter->type == detect::ParameterType::count ||
      (listed.size() == 1 && has_lines(grid)))
    return std::nullopt;
  out.parameter_ = static_cast<std::size_t>(parameter - info.parameters.begin());
  for (const MeasuredSetting& point : listed) {
    for (std::size_t p = 0; p < grid.values.size(); ++p) {
      if (grid.id_of(point, p) != grid.id_of(listed.front(), p) && grid.facts.columns[p].key != key)
        return std::nullopt;
    }
    if (!out.at(point.value)) return std::nullopt;
  }
  out.world_.cells.resize(1);
  return out;
}

std::optional<sweep::Cell> LineParameter::at(double value) const {
  sweep::Cell cell = world_.cells.front();
  const detect::ParameterInfo& parameter = cell.judged.info->parameters[parameter_];
  if (value > kLongestTime.seconds()) return std::nullopt;
  const detect::Value own = parameter.type == detect::ParameterType::duration
                                ? detect::Value(Duration{std::llround(value * 1e9)})
                                : detect::Value(value);
  if (detect::check_value(parameter, own)) return std::nullopt;
  cell.judged.setting[parameter_] = own;
  return cell;
}

MeasuredLines lines_of(const Conclusion& c, const sweep::Control& control) {
  const random::KeptLaws kept;
  const MeasuredTable& table = c.input;
  const sweep::Plan& plan = *table.plan;
  const bool only_counts = table.manifest.down_to || declines_estimate(plan);
  MeasuredLines out =
      only_counts || table.folder.empty() ? listed_lines(c) : stored_lines(table.folder, c);
  if (only_counts || out.empty() || out.size() > kMostLines || !c.can_be_rerun() ||
      plan.base.evidence)
    return out;
  // The search has listed the values that matter, so the lines between them must come cheap.
  const double most_ns = c.is_searched() ? 2 * budget::kTableWithCurvesNs : budget::kCurvesNs;
  const auto is_listed = [](const auto& one) { return one.listed().size() == one.points.size(); };
  if (!std::ranges::all_of(out, is_listed) || price_of(plan).estimate_ns >= most_ns) return out;
  // The points of a curve multiply the work on groups. Teams have a high price, but no such points.
  constexpr std::size_t kMostGroups = 4;
  if (c.is_searched() && !c.grid.is_of_cluster && unlike_groups(plan.base).size() > kMostGroups)
    return out;
  const bool has_teams = std::ranges::any_of(plan.worlds, &sweep::WorldOutline::coupled);
  const bool is_dear =
      price_of(plan).estimate_ns > budget::kAllCurvesNs || (c.is_searched() && plan.has_groups);
  const bool aims = is_dear && !has_teams && !c.grid.facts.entries.is_system;
  measure_lines(plan, c.grid, out, aims ? c.choice.best : std::nullopt, control);
  return out;
}

}  // namespace flatline::conclusion
