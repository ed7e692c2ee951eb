// Simulates one crash and one partition ("episodes") for the beat-by-beat charts of a page.
#include <algorithm>
#include <cmath>
#include <optional>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "base/time_units.hpp"
#include "conclusion/table/plan_facts.hpp"
#include "detect/program.hpp"
#include "flatline/random/distribution.hpp"
#include "story/listed_alarm.hpp"
#include "sweep/axes.hpp"
#include "sweep/rows.hpp"
#include "world/fault_list.hpp"

namespace flatline::story {
namespace {

using report::Episode;

constexpr std::size_t kMostEpisodeEvents = 20'000;

// The length of the scenario's first partition, or the median of its random ones.
std::optional<double> usual_partition(const world::Faults& faults) {
  if (faults.scheduled_partitions.empty() && faults.random_partitions.empty()) return std::nullopt;
  const random::Distribution law = faults.scheduled_partitions.empty()
                                       ? faults.random_partitions.front().length
                                       : world::lengths_of(faults.scheduled_partitions.front());
  const auto sampler = random::compile(law);
  if (!sampler.ok() || law.family == random::Family::mixture) return std::nullopt;
  return Duration{sampler.value()(std::uint64_t{1} << 63U)}.seconds();
}

// The world of the first setting, reduced to those of `settings` that belong to it. Each setting
// becomes a detector of its own, labelled as on the page.
std::optional<sweep::World> world_with(const sweep::Plan& plan, const conclusion::Grid& grid,
                                       const std::vector<conclusion::MeasuredSetting>& settings) {
  const auto first = static_cast<std::size_t>(settings.front().cell);
  if (first >= plan.cells) return std::nullopt;
  const sweep::WorldOutline& outline = sweep::outline_of_cell(plan, first);
  sweep::World world = plan.how(plan, outline);
  // A page starts no program.
  const auto is_program = [&](std::size_t cell) {
    return detect::is_program(*world.cells[cell].judged.info);
  };
  if (is_program(first - world.first_cell)) return std::nullopt;
  const double part =
      (world.warm_up.seconds() + 30 * settings.front().time.mean) /
      ((world.warm_up + world.scenario.duration).seconds() * world.scenario.replications);
  if (outline.coupled && sweep::expected_ns(outline) * part > budget::kEpisodeNs)
    return std::nullopt;
  std::vector<sweep::Cell> cells;
  std::vector<scenario::DetectorEntry> detectors;
  for (const conclusion::MeasuredSetting& point : settings) {
    const std::size_t cell = static_cast<std::size_t>(point.cell) - world.first_cell;
    if (cell >= world.cells.size() || is_program(cell) || (world.scenario.team && !cells.empty()))
      continue;
    detectors.push_back(world.scenario.detectors[world.cells[cell].detector]);
    detectors.back().label = conclusion::setting_name(grid, point);
    cells.push_back({cells.size(), world.cells[cell].judged});
  }
  world.cells = std::move(cells);
  world.scenario.detectors = std::move(detectors);
  return world;
}

void simulate_episode(sweep::World world, Episode& episode) {
  scenario::Scenario& scenario = world.scenario;
  const std::size_t place = scenario.push.first_watched();
  const NodeId node = scenario.push.from[place];
  const Duration at = duration_of(episode.at_s);
  scenario.duration = duration_of(episode.end_s);
  scenario.replications = 1;
  scenario.world.faults = {};
  if (episode.kind == Episode::Kind::crash) {
    scenario.world.faults.scheduled_crashes.push_back({node, at, std::nullopt});
  } else {
    world::PartitionSides sides{{node}, {}, world::Direction::both};
    for (std::uint32_t other = 0; other < scenario.world.cluster.size(); ++other) {
      if (other != node.value) sides.b.push_back(NodeId{other});
    }
    scenario.world.faults.scheduled_partitions.push_back(
        {sides, at, duration_of(episode.length_s)});
  }
  const std::vector<sim::JudgedSetting> settings = settings_in(world.cells);
  for (const scenario::DetectorEntry& detector : scenario.detectors)
    episode.labels.push_back(detector.label);
  episode.hears_others = scenario.team != nullptr;
  const sim::PreparedWorld prepared(scenario, world.warm_up);
  const auto entries = sim::record_timeline(prepared, settings, {0, place, place + 1},
                                            scenario.duration, kMostEpisodeEvents);
  episode.events = value_or_fail(results::read_csv(sweep::timeline_csv(world, entries)), kFailed);
}

bool has_suspicion(const Episode& episode) {
  return std::any_of(episode.events.rows.begin(), episode.events.rows.end(),
                     [](const auto& row) { return results::cell_text(row.back()) == "suspect"; });
}

std::vector<Episode> episodes_in(const sweep::Plan* plan,
                                 const conclusion::Conclusion& conclusion) {
  const std::vector<conclusion::MeasuredSetting> settings = report::episode_settings(conclusion);
  if (settings.empty() || conclusion.input.source.replayed) return {};
  // Without a plan, the page shows timeline.csv in their place.
  const auto world = plan != nullptr ? world_with(*plan, conclusion.grid, settings) : std::nullopt;
  if (!world) return {};
  const double time = settings.front().time.mean,
               interval = world->scenario.push.interval.seconds();
  double slowest = time;
  for (const conclusion::MeasuredSetting& point : settings)
    slowest = std::max(slowest, std::min(point.time.mean, 3 * time));

  Episode crash;
  crash.at_s = std::max(3.4 * interval, 0.4 * time);
  crash.end_s = crash.at_s + 1.4 * slowest + 2 * interval;
  // No chart could show so many single heartbeats.
  if (!(crash.end_s < static_cast<double>(kMostEpisodeEvents) * interval)) return {};
  simulate_episode(*world, crash);
  // If only a leader is watched, the crash of this node may go unnoticed.
  if (!has_suspicion(crash)) return {};

  Episode partition;
  partition.kind = Episode::Kind::partition;
  const std::optional<double> usual = usual_partition(world->scenario.world.faults);
  partition.is_of_scenario =
      usual && *usual >= std::max(interval, 0.2 * time) && *usual <= 20 * time;
  partition.length_s = partition.is_of_scenario ? usual.value_or(0) : in_digits(0.6 * time, 2);
  partition.at_s = std::max(crash.at_s, 0.15 * partition.length_s);
  partition.end_s = 2 * partition.at_s + partition.length_s + interval;
  simulate_episode(*world, partition);
  return {partition, crash};
}

}  // namespace

Result<report::WrittenPage> write_page_with_beats(const std::string& folder,
                                                  const conclusion::Conclusion& conclusion,
                                                  const report::Story& story) {
  const sweep::Plan* const plan =
      conclusion.input.source.replayed ? nullptr : conclusion.input.plan.get();
  const std::vector<Episode> episodes = episodes_in(plan, conclusion);
  return report::write_report(
      folder, conclusion, episodes,
      plan != nullptr ? alarm_for_page(folder, conclusion, *plan) : std::nullopt, story);
}

}  // namespace flatline::story
