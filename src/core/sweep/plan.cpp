#include "sweep/plan.hpp"

#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "flatline/base/check.hpp"
#include "results/edition.hpp"
#include "results/one_off_columns.hpp"
#include "results/rows.hpp"
#include "results/sha256.hpp"
#include "scenario/places.hpp"
#include "sweep/planner.hpp"
#include "sweep/reported_rows.hpp"

namespace flatline::sweep {
namespace {

using scenario::DetectorEntry;

results::Cell as_cell(const std::optional<detect::Value>& value) {
  if (!value) return {};
  if (const auto* duration = std::get_if<Duration>(&*value)) return duration->seconds();
  if (const auto* number = std::get_if<double>(&*value)) return *number;
  if (const auto* count = std::get_if<std::int64_t>(&*value)) return *count;
  return std::get<std::string>(*value);
}

results::Cell as_cell(const std::optional<Duration>& duration) {
  if (!duration) return {};
  return duration->seconds();
}

results::Cell axis_cell(const std::string& text) {
  if (text.empty()) return {};
  if (const auto duration = parse_duration(text); duration.ok()) return duration.value().seconds();
  if (const auto count = parse_count(text); count.ok()) return count.value();
  if (const auto number = parse_number(text); number.ok()) return number.value();
  return scenario::brief(text);
}

// Whether an axis sets this of any detector.
bool is_swept(const Plan& plan, std::string_view key) {
  return std::any_of(plan.base.sweep.axes.begin(), plan.base.sweep.axes.end(),
                     [&](const scenario::Axis& axis) {
                       const auto mark = axis.name.find_last_of("./");
                       return axis.name.substr(mark == std::string::npos ? 0 : mark + 1) == key;
                     });
}

// Which columns there are only where they tell something.
bool shows_clock(const Plan& plan, const DetectorEntry& entry) {
  return entry.wall_clock || is_swept(plan, "clock");
}

bool shows_guard(const Plan& plan, const DetectorEntry& entry) {
  return entry.guard || is_swept(plan, "pause") || is_swept(plan, "hold");
}

bool shows_trust(const Plan& plan, const DetectorEntry& entry) {
  return entry.trust_after != 1 || is_swept(plan, "trust_after");
}

// Parameter columns of one detector: its label, and which columns it has.
std::vector<ParameterColumn> columns_of(const Plan& plan, const DetectorEntry& entry) {
  std::vector<ParameterColumn> columns;
  if (entry.info->of_team()) return columns;
  for (const detect::ParameterInfo& parameter : entry.info->parameters)
    columns.push_back({entry.label, parameter.name,
                       parameter.type == detect::ParameterType::duration,
                       parameter.type == detect::ParameterType::count});
  columns.push_back({entry.label, "dead_after", true});
  columns.push_back({entry.label, "check_every", true});
  if (shows_trust(plan, entry)) columns.push_back({entry.label, "trust_after", false, true});
  if (shows_clock(plan, entry)) columns.push_back({entry.label, "clock"});
  if (shows_guard(plan, entry)) {
    columns.push_back({entry.label, "pause", true});
    columns.push_back({entry.label, "hold", true});
  }
  return columns;
}

ParameterColumn axis_column(const Plan& plan, std::size_t i) {
  return {"", plan.world_axes[i], plan.durations[i]};
}

// The place of a detector in the file's list; beyond the list if the file has none of this label.
std::size_t place_in_file(const scenario::Scenario& base, const std::string& label) {
  const auto& all = base.idle_detectors.empty() ? base.detectors : base.idle_detectors;
  std::size_t place = 0;
  while (place < all.size() && all[place].label != label) ++place;
  return place;
}

}  // namespace

World Plan::world(std::size_t w) const {
  FLATLINE_CHECK(w < worlds.size(), "the world is one of the plan");
  World out = how(*this, worlds[w]);
  if (!judged_states.empty()) out.judged_states = judged_states;
  return out;
}

std::string Plan::sha256(const std::string& version) const {
  scenario::Scenario named = base;
  // Further lines name the plug-ins.
  const auto is_of = [&](std::uint64_t edition) {
    return version.substr(0, version.find('\n')) == results::name_of_edition(edition);
  };
  // The first edition forgot them.
  if (is_of(1)) named.idle_detectors.clear();
  std::string moved = planner ? planner->moved_defaults() : "";
  for (std::uint64_t edition = 1; edition < results::kFirstWithMovedDefaults; ++edition) {
    if (is_of(edition)) moved.clear();
  }
  // Earlier editions know a folder without the estimate that comes by itself.
  std::string own = estimates_by_itself ? *std::exchange(named.down_to, {}) : "";
  for (const std::string& state : judged_states) own += " of " + state;
  return results::sha256_hex(version + "\n" + scenario::resolved_without_texts(named) + "\n" +
                             worlds_sha256 + "\n" + moved + (is_of(results::kEdition) ? own : ""));
}

Result<Plan> make_plan(const scenario::Document& document, const scenario::Scenario& base,
                       const std::string& base_folder, const scenario::ReadOptions& options,
                       bool use_axes, std::size_t cells_at_once) {
  FLATLINE_CHECK(cells_at_once > 0, "a world has room for a cell");
  return std::make_shared<Planner>(document, base, base_folder, options)
      ->plan(use_axes, cells_at_once);
}

double planned_heartbeats(const Plan& plan) {
  double total = 0;
  for (const WorldOutline& world : plan.worlds) total += world.heartbeats;
  return total;
}

double expected_ns(const WorldOutline& world) {
  // Measured: what a heartbeat takes to sample, what a suspicion takes to book, and how many
  // heartbeats could be simulated while a world is made.
  constexpr double kSampling = 6, kSuspicion = 45, kMaking = 10'000;
  return (world.heartbeats + kMaking) * (kSampling + static_cast<double>(world.cells) +
                                         kSuspicion * static_cast<double>(world.hasty));
}

double expected_ns(const Plan& plan) {
  double total = 0;
  for (const WorldOutline& world : plan.worlds) total += expected_ns(world);
  return total;
}

std::vector<ParameterColumn> parameters_of(const Plan& plan) {
  std::vector<ParameterColumn> columns;
  for (std::size_t i = 0; i < plan.world_axes.size(); ++i) columns.push_back(axis_column(plan, i));
  for (const DetectorEntry& entry : plan.judges) {
    for (ParameterColumn& column : columns_of(plan, entry)) columns.push_back(std::move(column));
  }
  auto of_world = columns.begin();
  for (const PlacedAxis& axis : axes_of(plan)) {
    if (!axis.of_detectors) {
      of_world->is_count = scenario::takes_count(axis.places.front());
      (of_world++)->axis = &axis;
    }
    for (ParameterColumn& column : columns) {
      if (axis.sets(place_in_file(plan.base, column.label), column.name)) column.axis = &axis;
    }
  }
  return columns;
}

std::vector<std::string> parameter_columns(const Plan& plan) {
  std::vector<std::string> columns(results::kLeadingColumns.begin(),
                                   results::kLeadingColumns.end());
  for (const ParameterColumn& column : parameters_of(plan)) columns.push_back(column.heading());
  return columns;
}

std::vector<std::string> condition_columns(const Plan& plan) {
  std::vector<std::string> columns;
  for (std::size_t i = 0; i < plan.world_axes.size(); ++i) {
    if (!plan.settings[i]) columns.push_back(axis_column(plan, i).heading());
  }
  return columns;
}

std::vector<sim::JudgedRow> simulated_rows(const World& world) {
  std::vector<sim::JudgedSetting> settings;
  for (const Cell& cell : world.cells) settings.push_back(cell.judged);
  return sim::rows_of(settings, sim::has_several_monitors(world.scenario.push));
}

std::vector<sim::JudgedRow> reported(std::vector<sim::JudgedRow> rows, const World& world) {
  const protocol::PushSettings& push = world.scenario.push;
  if (!push.any_monitor.value_or(false) || !sim::has_several_monitors(push)) return rows;
  std::erase_if(rows, [](const sim::JudgedRow& row) { return row.state != State::first; });
  for (sim::JudgedRow& row : rows) row.state = State::suspected;
  return rows;
}

std::vector<sim::JudgedRow> judged_rows(const World& world) {
  return reported(simulated_rows(world), world);
}

std::vector<std::vector<results::Cell>> parameter_rows(const Plan& plan, const World& world) {
  const auto shown = [&](const std::vector<std::string>& values) {
    return plan.planner ? plan.planner->shown(values) : values;
  };
  const std::vector<std::string> of_world = shown(world.values);
  std::vector<std::vector<results::Cell>> rows;
  for (const sim::JudgedRow& judged : judged_rows(world)) {
    const Cell& cell = world.cells[judged.setting];
    const DetectorEntry& entry = world.scenario.detectors[cell.detector];
    std::vector<results::Cell> row{static_cast<std::int64_t>(world.first_cell + judged.setting),
                                   entry.info->name, entry.label,
                                   std::string(name_of(judged.state))};
    for (const std::string& value : cell.values.empty() ? of_world : shown(cell.values))
      row.push_back(axis_cell(value));
    for (const DetectorEntry& judge : plan.judges) {
      if (judge.label != entry.label) {
        row.resize(row.size() + columns_of(plan, judge).size());
        continue;
      }
      if (entry.info->of_team()) continue;
      for (const auto& value : cell.judged.setting) row.push_back(as_cell(value));
      row.push_back(as_cell(cell.judged.dead_after));
      row.push_back(as_cell(cell.judged.check_every));
      if (shows_trust(plan, judge)) row.emplace_back(cell.judged.trust_after);
      if (shows_clock(plan, judge)) {
        row.emplace_back(std::string(cell.judged.wall_clock ? "wall" : "monotonic"));
      }
      if (shows_guard(plan, judge)) {
        const auto& guard = cell.judged.guard;
        row.push_back(as_cell(guard ? std::optional(guard->pause) : std::nullopt));
        row.push_back(as_cell(guard ? std::optional(guard->hold) : std::nullopt));
      }
    }
    rows.push_back(std::move(row));
  }
  return rows;
}

}  // namespace flatline::sweep
