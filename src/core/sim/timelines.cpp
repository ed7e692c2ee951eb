// Runs with a listener, which finds the first trouble or records the timeline around it.

#include <algorithm>

#include "flatline/base/check.hpp"
#include "flatline/sim/run.hpp"
#include "sim/event/event_engine.hpp"
#include "sim/timeline_recorder.hpp"

namespace flatline::sim {
namespace {

void add_partitions(TimelineRecorder& recorder, const Stage& stage, const Block& block,
                    SimInstant end) {
  const scenario::Scenario& scenario = stage.world->scenario();
  const world::Truth& truth = stage.truth;
  for (std::size_t i = block.first; i < block.last; ++i) {
    const NodeId sender = scenario.push.from[i];
    for (const NodeId monitor : scenario.push.monitors_of(i)) {
      world::Timeline cuts = truth.partitions(sender, monitor);
      while (const auto cut = cuts.next()) {
        if (cut->start >= end) break;
        recorder.add({std::max(cut->start, SimInstant{0}), sender, monitor, 0, "partition"});
        if (cut->end < end) recorder.add({cut->end, sender, monitor, 0, "heal"});
      }
    }
  }
}

// Simulates the block up to `end`, or until one of the flags is set, and reports its events to
// `follower`.
void listen(Stage& stage, const Block& block, SimInstant end, Follower& follower,
            const std::atomic<bool>* stop = nullptr, const std::atomic<bool>* enough = nullptr) {
  const PreparedWorld& world = *stage.world;
  qos::Tally tally = stage.make_tally();
  EventEngine engine(stage, coupled(world.scenario(), block), end, tally, Judging::one_by_one,
                     &follower);
  engine.run(stop, enough);
}

// Records a timeline. simulate(follower, until) must report all events up to `until` to the
// follower.
template <typename Simulate>
std::vector<TimelineEntry> record(const Stage& stage, const Block& block, Duration length,
                                  std::size_t limit, SimInstant from, const Simulate& simulate) {
  const scenario::Scenario& scenario = stage.world->scenario();
  const auto monitors = scenario.push.monitors_of(scenario.push.first_watched());
  TimelineRecorder recorder(limit, monitors.empty() ? NodeId{} : monitors.front(), from);
  const SimInstant end = std::min(from + length, SimInstant{scenario.duration.ns});
  // Acting on a dead node takes longer than detecting it, so such a run goes on for longer.
  constexpr std::int64_t kLonger = 20;
  const SimInstant last = Follower::is_acted_on(scenario)
                              ? std::min(from + length * kLonger, SimInstant{scenario.duration.ns})
                              : end;
  Follower follower(scenario, block, recorder);
  follower.follow_messages_until(end);
  simulate(follower, last);
  add_partitions(recorder, stage, block, end);
  return recorder.take();
}

}  // namespace

std::optional<SimInstant> first_trouble(const PreparedWorld& world,
                                        const std::vector<JudgedSetting>& settings,
                                        const Block& block, Duration search,
                                        const std::atomic<bool>* stop) {
  const auto& team = world.scenario().team;
  // If only a leader is watched, the crash of another member does not count.
  TroubleFinder finder(!team || !team->has_leader());
  const Duration end = std::min(search, world.scenario().duration);
  Follower follower(world.scenario(), block, finder);
  Stage stage(world, settings, block.replication, nullptr, stop);
  listen(stage, block, {end.ns}, follower, stop, finder.stop());
  return finder.first();
}

std::vector<TimelineEntry> record_timeline(const PreparedWorld& world,
                                           const std::vector<JudgedSetting>& settings,
                                           const Block& block, Duration length, std::size_t limit,
                                           SimInstant from) {
  Stage stage(world, settings, block.replication);
  return record(stage, block, length, limit, from, [&](Follower& follower, SimInstant until) {
    listen(stage, block, until, follower);
  });
}

RecordedRun run_recorded(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                         const Block& block, Duration length, std::size_t limit, SimInstant from,
                         const std::atomic<bool>* stop) {
  const scenario::Scenario& scenario = world.scenario();
  FLATLINE_CHECK(scenario.team != nullptr, "only a team tells its verdicts at once");
  Stage stage(world, settings, block.replication, nullptr, stop);
  RecordedRun run{stage.make_tally(), {}};
  run.timeline =
      record(stage, block, length, limit, from, [&](Follower& follower, SimInstant until) {
        EventEngine engine(stage, coupled(scenario, block), {scenario.duration.ns}, run.tally,
                           Judging::together, &follower);
        engine.run_heard_until(until, stop);
      });
  return run;
}

}  // namespace flatline::sim
