#include "sweep/planner.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <limits>
#include <map>
#include <set>
#include <tuple>

#include "base/text.hpp"
#include "base/words.hpp"
#include "flatline/base/check.hpp"
#include "rare/estimate.hpp"
#include "results/store.hpp"
#include "scenario/resolve.hpp"
#include "sim/leader_faults.hpp"
#include "sweep/counted_checks.hpp"
#include "sweep/groups.hpp"
#include "sweep/reported_rows.hpp"
#include "sweep/strands.hpp"
#include "sweep/work_size.hpp"

namespace flatline::sweep {
namespace {

using scenario::DetectorEntry;
using scenario::Scenario;

constexpr std::size_t kMostProblems = 20;
constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();

// The combination with this number.
std::vector<std::size_t> choice_of(const std::vector<std::size_t>& sizes, std::uint64_t number) {
  std::vector<std::size_t> choice(sizes.size(), 0);
  for (std::size_t i = sizes.size(); i-- > 0; number /= sizes[i]) choice[i] = number % sizes[i];
  return choice;
}

std::uint64_t number_of_choice(const std::vector<std::size_t>& sizes,
                               const std::vector<std::size_t>& choice) {
  std::uint64_t number = 0;
  for (std::size_t i = 0; i < sizes.size(); ++i) number = number * sizes[i] + choice[i];
  return number;
}

double pairs_of(const Scenario& scenario) {
  const protocol::PushSettings& push = scenario.push;
  double pairs = 0;
  for (const auto& hearers : push.hearers) pairs += static_cast<double>(hearers.size());
  if (!push.hearers.empty()) return pairs;
  const std::set<NodeId> monitors(push.to.begin(), push.to.end());
  for (const NodeId sender : push.from)
    pairs += static_cast<double>(monitors.size()) - (monitors.contains(sender) ? 1 : 0);
  return pairs;
}

// Heartbeats of all pairs in a second, all replications taken together.
double beats_per_second(const Scenario& scenario) {
  if (scenario.team) return sent_per_second(scenario) * scenario.replications;
  return pairs_of(scenario) / scenario.push.interval.seconds() * scenario.replications;
}

// Whether a healthy node is suspected at each heartbeat: the detector learns nothing, and waits for
// less than the interval.
bool is_hasty(const sim::JudgedSetting& judged, Duration interval) {
  if (detect::samples_wanted(*judged.info, judged.setting) > 0) return false;
  for (std::size_t i = 0; i < judged.setting.size(); ++i) {
    const auto* wait = judged.setting[i] ? std::get_if<Duration>(&*judged.setting[i]) : nullptr;
    if (judged.info->parameters[i].dial && wait != nullptr) return *wait < interval;
  }
  return false;
}

// What decides a cell's rows, for the plan's hash.
std::string identity_of(const Cell& cell) {
  std::string text = std::to_string(cell.detector);
  for (const auto& value : cell.judged.setting) {
    text += "," + (value ? detect::format_value(*value) : "");
  }
  for (const auto& extra : {cell.judged.dead_after, cell.judged.check_every}) {
    text += "," + (extra ? format_duration(*extra) : "");
  }
  if (cell.judged.wall_clock) text += ",wall";
  if (cell.judged.trust_after != 1) text += ",trust " + std::to_string(cell.judged.trust_after);
  if (const auto& guard = cell.judged.guard) {
    text += ",guard " + format_duration(guard->pause) + " " + format_duration(guard->hold);
  }
  for (const std::string& value : cell.values) text += "," + value;
  return text + "\n";
}

std::string text_of(const std::vector<std::int64_t>& values) {
  std::string text;
  for (const std::int64_t value : values) text += std::to_string(value) + ",";
  return text;
}

std::string text_of(const random::RecordedTimes& times) {
  return text_of(times.all());
}

std::string text_of(const scenario::Matrix& matrix) {
  std::string text;
  for (const auto& row : matrix) text += text_of(row) + "\n";
  return text;
}

}  // namespace

void plan_estimate(Plan& plan, const Scenario& scenario, std::size_t w) {
  const std::string obstacle = rare::obstacle_in(scenario);
  if (obstacle.empty()) plan.worlds[w].estimate_ns = rare::expected_ns(scenario, plan.worlds[w].cells);
  if (plan.not_estimable.empty()) plan.not_estimable = obstacle;
}

Planner::Planner(const scenario::Document& document, Scenario base, std::string base_folder,
                 const scenario::ReadOptions& options)
    : with_sweep_(document),
      document_(document.without("/sweep")),
      base_(std::move(base)),
      base_folder_(std::move(base_folder)),
      options_(options) {
  options_.sweep = false;
  remember(options_.read_durations);
  remember(options_.read_matrix);
}

// Files are read once: worlds are made again later, when a file may have changed. What they hold
// belongs to the plan, whatever named them.
template <typename Value, typename... Names>
void Planner::remember(std::function<Result<Value>(const Names&...)>& read) {
  if (!read) return;
  using Known = std::map<std::tuple<Names...>, Value>;
  read = [this, known = std::make_shared<Known>(),
          from = read](const Names&... names) -> Result<Value> {
    const auto found = known->find({names...});
    if (found != known->end()) return found->second;
    auto value = from(names...);
    if (!value.ok()) return value;
    known->emplace(std::tuple(names...), value.value());
    names_files_ = true;
    hash_.update("file " + results::sha256_hex(text_of(value.value())) + "\n");
    return value;
  };
}

void Planner::name_files(Plan& plan) const {
  namespace fs = std::filesystem;
  std::map<std::string, std::string> name_of;
  std::set<std::string> taken;
  const auto copy_of = [&](const std::string& written) {
    const std::string path = (fs::path(base_folder_) / written).string();
    const auto [at, is_new] = name_of.emplace(path, "");
    if (!is_new) return at->second;
    const fs::path plain = fs::path(written).lexically_normal();
    const bool stays = plain.is_relative() && *plain.begin() != ".." &&
                       !results::ResultsFolder::is_result(plain.begin()->string());
    // What lies elsewhere, or has the name of a result, goes into a folder of its own.
    std::string name = stays ? written : "files/" + plain.filename().string();
    for (int i = 2; !taken.insert(name).second; ++i)
      name = "files/" + std::to_string(i) + "-" + plain.filename().string();
    plan.files.push_back({path, name});
    return at->second = name;
  };
  if (names_files_) plan.resolved = scenario::with_files_named(plan.resolved, copy_of);
}

Result<Plan> Planner::plan(bool use_axes, std::size_t cells_at_once) {
  Plan plan;
  plan.base = base_;
  plan.how = [self = shared_from_this()](const Plan& of, const WorldOutline& outline) {
    return self->world(of, outline);
  };
  plan.planner = shared_from_this();
  summary_.is_swept = use_axes;
  cells_at_once_ = cells_at_once;
  Problems problems;
  if (use_axes || document_.watches_in_several_ways()) place_axes(use_axes, problems);
  if (!problems.empty()) return problems;
  // An axis may replace the files that the scenario itself names; they are kept all the same.
  if (!axes_.empty()) {
    const auto read = scenario::read_scenario(document_, base_folder_, options_);
    if (!read) return read.problems();
  }
  for (const PlacedAxis& axis : axes_) {
    if (!axis.of_detectors) plan.world_axes.push_back(axis.axis.name);
  }
  plan.durations.assign(plan.world_axes.size(), true);
  hash_.update("at once " + std::to_string(cells_at_once) + "\n");
  Choice choice(axes_.size(), 0);
  do {
    add_world(plan, choice, problems);
  } while (problems.size() <= kMostProblems && advance(choice));
  if (!problems.empty()) return problems;
  if (plan.cells == 0) {
    return Problem{
        document_.file(), 0, "/sweep/where", "no combination of the axes is left", {}, {}};
  }
  if (auto problem = settle_warm_up(plan)) return *std::move(problem);
  if (ways_) {
    PlanSummary of_cluster;
    of_cluster.add(base_, 0);
    summary_.nodes = of_cluster.nodes;
  }
  if (summary_.entries.is_system) axes_[*way_axis_].is_setting = false;
  for (const PlacedAxis& axis : axes_) {
    if (!axis.of_detectors) plan.settings.push_back(axis.is_setting);
  }
  plan.resolved = stored_scenario();
  name_files(plan);
  plan.worlds_sha256 = hash_.hex();
  return plan;
}

World Planner::world(const Plan& plan, const WorldOutline& outline) const {
  const Choice choice = choice_of(world_sizes(), outline.combination);
  auto read_again = read(choice);
  FLATLINE_CHECK(read_again.ok(), "a world that was planned can be made");
  World world = std::move(read_again).value();
  world.warm_up = world.scenario.warm_up.value_or(plan.automatic_warm_up);
  world.first_cell = outline.first_cell;
  world.only_counts = declines_estimate();
  world.cells.reserve(outline.cells);
  Problems problems;
  for_each_cell(world, choice, outline.skipped_cells, outline.skipped_cells + outline.cells,
                problems,
                [&](Cell cell, const Values&) { world.cells.push_back(std::move(cell)); });
  FLATLINE_CHECK(problems.empty() && world.cells.size() == outline.cells,
                 "a world has the cells that were planned");
  if (has_checks_by_cell(world.scenario, axes_)) follow_counter(world, axes_);
  world.scenario.down_to = outline.estimate_ns > 0 ? plan.base.down_to : std::nullopt;
  if (plan.base.down_to && !world.scenario.down_to) {
    world.counted_because = rare::obstacle_in(world.scenario);
    if (world.counted_because.empty()) world.counted_because = plan.not_estimable;
  }
  return world;
}

std::vector<Assignment> Planner::assignments(const WorldOutline& outline, std::size_t cell) const {
  const Choice choice = choice_of(world_sizes(), outline.combination);
  const std::size_t number = outline.skipped_cells + cell - outline.first_cell;
  std::vector<Assignment> out;
  const auto take = [&](const Cell&, const Values& values) {
    for (std::size_t i = 0; i < axes_.size(); ++i) {
      if (values[i]) out.push_back({&axes_[i], axes_[i].axis.values[*values[i]]});
    }
  };
  Problems problems;
  for_each_cell(read(choice).value(), choice, number, number + 1, problems, take);
  return out;
}

void Planner::place_axes(bool all, Problems& problems) {
  for (const scenario::Axis& axis : base_.sweep.axes) {
    if (!all && axis.name != "watch") continue;
    auto places = scenario::axis_places(with_sweep_, axis.name);
    if (!places.ok()) {
      problems.insert(problems.end(), places.problems().begin(), places.problems().end());
      continue;
    }
    PlacedAxis placed{places.value(), axis};
    placed.of_detectors =
        std::all_of(placed.places.begin(), placed.places.end(),
                    [](const std::string& p) { return detector_of(p).has_value(); });
    placed.is_setting =
        placed.of_detectors ||
        std::all_of(placed.places.begin(), placed.places.end(), scenario::is_setting);
    if (scenario::is_axis_of_ways(axis.name)) way_axis_ = axes_.size();
    axes_.push_back(std::move(placed));
  }
  const auto keeps_cluster = [](const PlacedAxis& axis) {
    return axis.is_setting || scenario::is_axis_of_ways(axis.axis.name);
  };
  if (way_axis_ && std::ranges::all_of(axes_, keeps_cluster))
    ways_ = scenario::WayDocuments::of(with_sweep_);
  if (!all || base_.sweep.where.empty()) return;
  where_text_ = where_with_values(base_.sweep, document_, base_);
  auto condition = scenario::Condition::parse(where_text_, base_.sweep.axes);
  if (condition.ok()) {
    where_ = std::move(condition).value();
  } else {
    problems.insert(problems.end(), condition.problems().begin(), condition.problems().end());
  }
}

Planner::Choice Planner::world_sizes() const {
  Choice sizes;
  for (const PlacedAxis& axis : axes_)
    sizes.push_back(axis.of_detectors ? 1 : axis.axis.values.size());
  return sizes;
}

// The axis of protocols stands before the axes of their keys, so those begin anew with each.
bool Planner::advance(Choice& choice) const {
  for (std::size_t i = axes_.size(); i-- > 0; choice[i] = 0) {
    const PlacedAxis& axis = axes_[i];
    if (!axis.of_detectors && axis.applies_to(way_of(choice)) &&
        ++choice[i] < axis.axis.values.size())
      return true;
  }
  return false;
}

Planner::Values Planner::values_of(const Choice& choice) const {
  Values values(axes_.size());
  for (std::size_t i = 0; i < axes_.size(); ++i) {
    if (!axes_[i].of_detectors && axes_[i].applies_to(way_of(choice))) values[i] = choice[i];
  }
  return values;
}

void Planner::add_world(Plan& plan, const Choice& choice, Problems& problems) {
  const auto made = read_for_planning(choice);
  if (!made.ok()) {
    if (!is_left_out(choice))
      problems.insert(problems.end(), made.problems().begin(), made.problems().end());
    return;
  }
  const World& world = made.value();
  if (!is_first_among(shared_axes(world, choice), choice)) return;
  for (const DetectorEntry& entry : world.scenario.detectors) {
    const auto is_same = [&](const DetectorEntry& judge) { return judge.label == entry.label; };
    if (std::none_of(plan.judges.begin(), plan.judges.end(), is_same)) plan.judges.push_back(entry);
  }
  const std::size_t before = plan.worlds.size();
  std::size_t cells = 0;
  std::int64_t samples = 0;
  std::string identity;
  const bool several = sim::has_several_monitors(world.scenario.push);
  const std::size_t at_once = has_checks_by_cell(world.scenario, axes_) ? 1 : cells_at_once_;
  for_each_cell(world, choice, 0, kAll, problems, [&](const Cell& cell, const Values&) {
    if (cells % at_once == 0) {
      WorldOutline& outline = plan.worlds.emplace_back();
      outline.combination = number_of_choice(world_sizes(), choice);
      outline.skipped_cells = cells;
      outline.first_cell = plan.cells + cells;
      outline.coupled = sim::needs_events(world.scenario);
      outline.strands = strands_of(world.scenario);
      outline.heartbeats =
          beats_per_second(world.scenario) * (1 + sim::runs_to_aim(world.scenario)) *
          (world.scenario.duration + world.scenario.warm_up.value_or(Duration{})).seconds();
      automatic_.push_back(world.scenario.warm_up ? 0.0 : beats_per_second(world.scenario));
    }
    ++cells;
    samples = std::max(samples, detect::samples_wanted(*cell.judged.info, cell.judged.setting));
    ++plan.worlds.back().cells;
    if (is_hasty(cell.judged, world.scenario.push.interval)) ++plan.worlds.back().hasty;
    plan.worlds.back().rows += reported(sim::rows_of({cell.judged}, several), world).size();
    hash_.update(identity_of(cell));
  });
  if (plan.worlds.size() == before) return;
  summary_.add(world.scenario, plan.cells);
  for (const std::size_t i : shared_axes(world, choice)) {
    if (axes_[i].sets_in_pull("fall") && axes_[i].axis.values.size() > 1)
      summary_.has_only_pings = false;
  }
  if (document_.watches_in_several_ways() &&
      std::exchange(last_way_, way_of(choice)) != way_of(choice))
    add_entry(world.scenario, plan.cells);
  note_sample(choice, world);
  if (world.scenario.down_to != base_.down_to && problems.empty())
    problems.push_back({document_.file(), 0, "/sweep", "down_to is an axis",
                        "one such rate for the whole sweep", {}});
  for (std::size_t w = before; base_.down_to && w < plan.worlds.size(); ++w)
    plan_estimate(plan, world.scenario, w);
  plan.has_groups = plan.has_groups || !unlike_groups(world.scenario).empty();
  plan.cells += cells;
  for (std::size_t w = before; w < plan.worlds.size(); ++w) plan.rows += plan.worlds[w].rows;
  for (std::size_t i = 0; i < world.values.size(); ++i) {
    if (!world.values[i].empty() && !parse_duration(world.values[i]).ok())
      plan.durations[i] = false;
    identity += world.values[i] + ",";
  }
  hash_.update(
      identity +
      (world.scenario.warm_up ? format_duration(*world.scenario.warm_up) : std::string("auto")) +
      "\n");
  plan.automatic_warm_up = std::max(plan.automatic_warm_up,
                                    sim::automatic_warm_up(samples, world.scenario.push.interval));
  to_elect_ = std::max(to_elect_, time_to_elect(world.scenario));
  if (!world.scenario.warm_up) longest_ = std::max(longest_, world.scenario.duration);
}

Result<World> Planner::read(const Choice& choice, scenario::Document document) const {
  World world;
  for (std::size_t i = 0; i < axes_.size(); ++i) {
    if (axes_[i].of_detectors) continue;
    const std::string& value = axes_[i].axis.values[choice[i]];
    world.values.push_back(axes_[i].applies_to(way_of(choice)) ? value : "");
    auto next = scenario::with_value_at(document, axes_[i].places_in(way_of(choice)), value,
                                        "axis " + axes_[i].axis.name);
    if (!next.ok()) return next.problems();
    document = std::move(next).value();
  }
  auto scenario = scenario::read_scenario(document, base_folder_, options_);
  if (!scenario.ok()) return scenario.problems();
  world.scenario = std::move(scenario).value();
  return world;
}

// A warm-up that is found automatically is the same for all worlds, so that their clocks agree.
std::optional<Problem> Planner::settle_warm_up(Plan& plan) {
  // Earlier editions did not wait for an election, and their folders are known by this digest.
  hash_.update("auto is " + format_duration(plan.automatic_warm_up) + "\n");
  plan.automatic_warm_up = std::max(plan.automatic_warm_up, to_elect_);
  if (longest_ + plan.automatic_warm_up > kLongestTime) {
    return Problem{document_.file(),
                   0,
                   "/duration",
                   "the automatic warm-up of " + format_duration(plan.automatic_warm_up) +
                       " and the duration of " + format_duration(longest_) +
                       " are too long together",
                   "at most " + format_duration(kLongestTime) + " in all",
                   {}};
  }
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    plan.worlds[w].heartbeats += automatic_[w] * plan.automatic_warm_up.seconds();
  }
  automatic_ = {};
  return std::nullopt;
}

Plan plan_of(std::vector<World> worlds) {
  Plan plan;
  for (World& world : worlds) {
    world.first_cell = plan.cells;
    WorldOutline& outline = plan.worlds.emplace_back();
    outline.combination = plan.worlds.size() - 1;
    outline.first_cell = plan.cells;
    outline.cells = world.cells.size();
    outline.rows = judged_rows(world).size();
    for (const Cell& cell : world.cells)
      if (is_hasty(cell.judged, world.scenario.push.interval)) ++outline.hasty;
    outline.coupled = sim::needs_events(world.scenario);
    outline.strands = strands_of(world.scenario);
    outline.heartbeats =
        beats_per_second(world.scenario) * (world.scenario.duration + world.warm_up).seconds();
    plan.has_groups = plan.has_groups || !unlike_groups(world.scenario).empty();
    plan.cells += outline.cells;
    plan.rows += outline.rows;
  }
  plan.how = [made = std::make_shared<const std::vector<World>>(std::move(worlds))](
                 const Plan&, const WorldOutline& outline) { return (*made)[outline.combination]; };
  return plan;
}

}  // namespace flatline::sweep
