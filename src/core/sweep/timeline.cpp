// Records timeline.csv and the levels of --levels for a few senders and a short part of the run.
#include "sweep/timeline.hpp"

#include <algorithm>
#include <set>

#include "base/budgets.hpp"
#include "base/text.hpp"
#include "detect/program.hpp"
#include "sim/verdicts/levels.hpp"
#include "sweep/rows.hpp"
#include "sweep/tables.hpp"

namespace flatline::sweep {
namespace {

constexpr std::size_t kTimelineSenders = 4;
constexpr std::int64_t kTimelineBeats = 90;  // intervals shown
constexpr std::size_t kTimelineEntries = 20'000;
constexpr std::size_t kTimelineSettings = 8;
constexpr std::int64_t kTimelineSearch = static_cast<std::int64_t>(budget::kTimelineHeartbeats);
constexpr std::int64_t kLevelsPerBeat = 20;

sim::Block shown_senders(const scenario::Scenario& scenario) {
  // A team shows more members, so that its leader is likely to be among them.
  const std::size_t most = scenario.team ? 2 * kTimelineSenders : kTimelineSenders;
  return {0, 0, std::min(most, scenario.push.from.size())};
}

SimInstant first_shown(const sim::PreparedWorld& prepared, const Timeline& timeline,
                       const std::atomic<bool>* stop = nullptr) {
  if (timeline.settings.empty()) return {};
  const scenario::Scenario& scenario = prepared.scenario();
  const sim::Block block = shown_senders(scenario);
  const auto pairs = static_cast<std::int64_t>(block.last * scenario.push.most_monitors());
  const std::int64_t intervals = std::max<std::int64_t>(1, kTimelineSearch / pairs);
  const Duration search = scenario.push.interval.ns < scenario.duration.ns / intervals
                              ? scenario.push.interval * intervals
                              : scenario.duration;
  return timeline.from(sim::first_trouble(prepared, timeline.settings, block, search, stop));
}

}  // namespace

Timeline timeline_of(const World& world) {
  const scenario::Scenario& scenario = world.scenario;
  Timeline timeline;
  timeline.entries = kTimelineEntries;
  std::set<std::size_t> shown;
  for (const Cell& cell : world.cells) {
    // merge makes the timeline too, and starts no program.
    if (detect::has_to_be_asked(*cell.judged.info)) continue;
    if (timeline.settings.size() == kTimelineSettings || !shown.insert(cell.detector).second) {
      continue;
    }
    timeline.settings.push_back(cell.judged);
    timeline.detectors.push_back(cell.detector);
  }
  timeline.length =
      std::min(scenario.duration / kTimelineBeats, scenario.push.interval) * kTimelineBeats;
  return timeline;
}

SimInstant Timeline::from(std::optional<SimInstant> trouble) const {
  return {std::max<std::int64_t>(0, trouble.value_or(SimInstant{}).ns - length.ns / 4)};
}

std::string timeline_csv(const World& world, const std::vector<sim::TimelineEntry>& entries) {
  std::string csv = std::string(kTimelineHeader) + "\n";
  const Timeline timeline = timeline_of(world);
  const scenario::Scenario& scenario = world.scenario;
  const auto rows = sim::rows_of(timeline.settings, false);
  const world::Cluster& cluster = scenario.world.cluster;
  for (const sim::TimelineEntry& entry : entries) {
    const bool verdict =
        std::string_view(entry.event) == "suspect" || std::string_view(entry.event) == "trust";
    const auto row = std::ranges::find_if(
        rows, [&](const sim::JudgedRow& each) { return each.tallied == entry.row; });
    // Some states that members assign to each other have no row.
    if (verdict && row == rows.end()) continue;
    csv += format_number(static_cast<double>(entry.at.ns) * 1e-9, 12) + "," +
           cluster.name(entry.monitored) + "," + cluster.name(entry.monitor) + ",";
    if (verdict) {
      const std::size_t detector = timeline.detectors[row->setting];
      csv += results::csv_field(scenario.detectors[detector].label) + "," +
             std::string(name_of(row->state));
    } else {
      csv += ",";
    }
    csv += std::string(",") + entry.event + "\n";
  }
  return csv;
}

std::string simulated_timeline(const Plan& plan) {
  const World world = plan.world(0);
  const Timeline timeline = timeline_of(world);
  const sim::PreparedWorld prepared(world.scenario, world.warm_up);
  return timeline_csv(
      world,
      sim::record_timeline(prepared, timeline.settings, shown_senders(world.scenario),
                           timeline.length, timeline.entries, first_shown(prepared, timeline)));
}

TalliedTimeline run_with_timeline(const World& world, const sim::PreparedWorld& prepared,
                                  const std::vector<sim::JudgedSetting>& settings,
                                  const std::atomic<bool>* stop) {
  const Timeline timeline = timeline_of(world);
  sim::RecordedRun run =
      sim::run_recorded(prepared, settings, shown_senders(world.scenario), timeline.length,
                        timeline.entries, first_shown(prepared, timeline, stop), stop);
  return {std::move(run.tally), timeline_csv(world, run.timeline)};
}

Result<std::string> simulated_levels(const Plan& plan) {
  const World world = plan.world(0);
  const scenario::Scenario& scenario = world.scenario;
  const Timeline timeline = timeline_of(world);
  const auto has_level = [](const sim::JudgedSetting& judged) {
    return detect::has_level(*judged.info, judged.setting);
  };
  if (scenario.team || std::ranges::none_of(timeline.settings, has_level))
    return Problem{{}, 0, {}, "no detector has a level", "one such as phi_normal", {}};
  if (!scenario.world.clocks.empty() || !scenario.world.faults.clock_steps.empty())
    return Problem{{}, 0, {}, "a clock is wrong", "a scenario without clocks and clock_step", {}};
  const sim::PreparedWorld prepared(scenario, world.warm_up);
  const SimInstant from = first_shown(prepared, timeline);
  const SimInstant to = std::min(from + timeline.length, SimInstant{scenario.duration.ns});
  const Duration step = std::max(nanoseconds(1), scenario.push.interval / kLevelsPerBeat);
  std::string csv = "time_s,label,level\n";
  for (const sim::Level& level : sim::record_levels(prepared, timeline.settings, from, to, step)) {
    csv.append(format_number(static_cast<double>(level.at.ns) * 1e-9, 12))
        .append(",")
        .append(results::csv_field(scenario.detectors[timeline.detectors[level.setting]].label))
        .append(",")
        .append(format_number(level.value, 6))
        .append("\n");
  }
  return csv;
}

}  // namespace flatline::sweep
