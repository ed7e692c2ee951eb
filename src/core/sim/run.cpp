#include "flatline/sim/run.hpp"

#include <algorithm>
#include <memory>

#include "sim/accounting/silence_tally.hpp"
#include "sim/event/event_engine.hpp"
#include "sim/external/programs.hpp"
#include "sim/stop_flag.hpp"
#include "sim/stream/sample.hpp"
#include "sim/stream/stream_engine.hpp"
#include "sim/stream/stream_pings.hpp"
#include "world/link_rules.hpp"

namespace flatline::sim {
namespace {

// Senders that run together. They see nothing of each other, and few of them stay in the nearest
// cache: a hundred take twice as long per heartbeat as four. More only where
// each part repeats the faults of many monitors, or where senders do see each other.
std::size_t part_size(const scenario::Scenario& scenario) {
  if (needs_events(scenario)) return scenario.push.from.size();
  return std::clamp<std::size_t>(scenario.push.most_monitors(), 4, 8);
}

}  // namespace

bool needs_events(const scenario::Scenario& scenario) {
  return scenario.team || (scenario.push.asks && !pings_over_connections(scenario.push)) ||
         scenario.push.gossips || scenario.push.reports_health ||
         world::has_shared_queue(scenario.world);
}

Block coupled(const scenario::Scenario& scenario, Block block) {
  if (needs_events(scenario)) {
    block.first = 0;
    block.last = scenario.push.from.size();
  }
  return block;
}

Duration automatic_warm_up(std::int64_t samples, Duration interval) {
  // At least three intervals, so that the first beats have arrived whatever the phase.
  const std::int64_t beats_twice = std::max<std::int64_t>(6, 3 * samples);
  const __int128 ns = static_cast<__int128>(beats_twice) * interval.ns / 2;
  return {ns > kLongestTime.ns ? kLongestTime.ns : static_cast<std::int64_t>(ns)};
}

std::size_t mistakes_to_keep(std::size_t rows, std::size_t worlds) {
  // Mostly few rows make all the mistakes; with thousands of rows a full share of each is too much.
  constexpr std::size_t kFullShares = 16;
  const std::size_t share = std::max<std::size_t>(1, kMistakesListed / worlds);
  return std::min(share, kFullShares * share / std::max<std::size_t>(1, rows) + 1);
}

qos::Wide heartbeats_of(const scenario::Scenario& scenario, Duration duration) {
  const protocol::PushSettings& push = scenario.push;
  return qos::Wide{duration.ns / push.interval.ns} *
         static_cast<qos::Wide>(push.from.size() * push.most_monitors()) * scenario.replications;
}

PreparedWorld::PreparedWorld(const scenario::Scenario& scenario, Duration warm_up,
                             std::size_t mistakes, bool times_detection, const Sampling& sampling)
    : scenario_(&scenario),
      warm_up_(warm_up),
      mistakes_(mistakes),
      times_detection_(times_detection),
      links_(scenario.world),
      fault_laws_(world::compile_faults(scenario.world)),
      batches_(scenario.duration, scenario.replications),
      sample_plan_(std::make_shared<SamplePlan>(scenario, links_, sampling, times_detection)) {}

world::Truth PreparedWorld::truth(const random::StreamFactory& streams) const {
  return {scenario_->world, streams, warm_up_, {scenario_->duration.ns}, fault_laws_};
}

namespace {

// Calls run(stage). If there are programs, an earlier call notes the heartbeats for them.
template <typename Run>
qos::Tally on_stage(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                    const Block& block, const std::atomic<bool>* stop, const Run& run) {
  BlockPrograms programs(settings);
  Stage stage(world, settings, block.replication, nullptr, stop);
  if (const std::vector<JudgedSetting> listeners = programs.listeners(); !listeners.empty()) {
    Stage before(world, listeners, block.replication);
    before.programs = stage.programs = &programs;
    run(before);
    if (is_set(stop) || !programs.ask()) return stage.make_tally();
  }
  return run(stage);
}

qos::Tally run_events(Stage& stage, const Block& block, Judging judging,
                      const std::atomic<bool>* stop) {
  const PreparedWorld& world = *stage.world;
  qos::Tally tally = stage.make_tally();
  const std::size_t size = part_size(world.scenario());
  Block part = block;
  for (part.first = block.first; part.first < block.last; part.first = part.last) {
    part.last = std::min(block.last, part.first + size);
    EventEngine engine(stage, part, {world.scenario().duration.ns}, tally, judging, nullptr);
    if (!engine.run(stop) || is_set(stop)) break;
  }
  return tally;
}

}  // namespace

void ask_for_one_pair(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                      const Block& block, const std::atomic<bool>* stop) {
  BlockPrograms programs(settings);
  Stage stage(world, programs.listeners(), block.replication);
  stage.programs = &programs;
  run_events(stage, block, Judging::together, stop);
  programs.keep_one_pair();
  if (!is_set(stop)) programs.ask();
}

qos::Tally run_events(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                      const Block& block, const std::atomic<bool>* stop) {
  return on_stage(world, settings, block, stop,
                  [&](Stage& stage) { return run_events(stage, block, Judging::together, stop); });
}

qos::Tally run_reference(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                         const Block& block, const std::atomic<bool>* stop) {
  return on_stage(world, settings, block, stop, [&](Stage& stage) {
    return run_events(stage, block, Judging::one_by_one, stop);
  });
}

namespace {

// So many pairs go through time together, batch by batch: the histograms of one batch stay in the
// cache, and those of all batches would not. All monitors of a node go together.
constexpr std::size_t kPairsTogether = 256;

// A node and the pairs that watch it.
template <typename Pair>
struct WatchedNode {
  std::unique_ptr<NodeView> view;
  std::vector<std::unique_ptr<Pair>> pairs;
};

template <typename Pair>
bool run_pair(Pair& pair, const Stage& stage, SimInstant since, SimInstant until,
              const std::atomic<bool>* stop) {
  for (const auto& [first, last] : stage.heard) {
    if (last <= since) pair.report_to(nullptr);
    if (first >= until || last <= since) continue;
    if (first > since && !pair.run_until(first, stop)) return false;
    pair.report_to(stage.heard_by);
    since = std::min(last, until);
    if (!pair.run_until(since, stop)) return false;
    if (since == until) return true;
    pair.report_to(nullptr);
  }
  return pair.run_until(until, stop);
}

// Runs the nodes' pairs to the end and drops them; false if `*stop` was set before.
template <typename Pair>
bool run_nodes(std::vector<WatchedNode<Pair>>& nodes, const Stage& stage,
               const std::atomic<bool>* stop) {
  const qos::BatchPlan& batches = stage.world->batches();
  std::size_t pairs = 0;
  for (const WatchedNode<Pair>& node : nodes) pairs += node.pairs.size();
  const Duration slice = stage.view_slice(pairs);
  for (SimInstant now{}; now < stage.end;) {
    const SimInstant batch_end = std::min(SimInstant{batches.end_of(now.ns)}, stage.end);
    const SimInstant since = now.ns == 0 ? SimInstant::before_all() : now;
    now = batch_end - now > slice ? now + slice : batch_end;
    for (const WatchedNode<Pair>& node : nodes) {
      SimInstant experiments = now;
      for (const auto& pair : node.pairs) {
        if (!run_pair(*pair, stage, since, now, stop)) return false;
        if (node.view) experiments = std::min(experiments, pair->settle_view(now));
      }
      if (node.view) node.view->merge(now, experiments);
    }
  }
  for (const WatchedNode<Pair>& node : nodes) {
    for (const auto& pair : node.pairs) pair->finish();
    if (node.view) node.view->merge(SimInstant::never(), SimInstant::never());
  }
  nodes.clear();
  return true;
}

template <typename Pair>
qos::Tally run_pairs(Stage& stage, const Block& block, const std::atomic<bool>* stop) {
  const PreparedWorld& world = *stage.world;
  const protocol::PushSettings& push = world.scenario().push;
  qos::Tally tally = stage.make_tally();
  Books books(world.batches(), block.replication, tally, true, world.times_detection());
  SilenceTally silences(stage.panel, tally);
  books.report_to(stage.chronicle);
  // A view of several monitors must hear of each mistake, and so must a chronicle.
  if (stage.panel.shared() == 0 && stage.chronicle == nullptr) books.note_in(silences);
  std::vector<WatchedNode<Pair>> nodes;
  std::size_t pairs = 0;
  for (std::size_t i = block.first; i < block.last; ++i) {
    WatchedNode<Pair>& node = nodes.emplace_back();
    node.view = stage.open_view(i, books);
    for (const NodeId monitor : push.monitors_of(i)) {
      if (is_set(stop)) return tally;
      node.pairs.push_back(
          std::make_unique<Pair>(stage, push.from[i], monitor, stage.end, books, node.view.get()));
    }
    pairs += node.pairs.size();
    if (pairs < kPairsTogether && i + 1 < block.last) continue;
    if (!run_nodes(nodes, stage, stop)) break;
    pairs = 0;
  }
  silences.share_out();
  return tally;
}

}  // namespace

qos::Tally run_stream(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                      const Block& block, const std::atomic<bool>* stop) {
  return on_stage(world, settings, block, stop,
                  [&](Stage& stage) { return run_stream(stage, block, stop); });
}

qos::Tally run_steered(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                       const Block& block, world::Steering* steering) {
  Stage stage(world, settings, block.replication, steering);
  if (!needs_events(world.scenario())) return run_stream(stage, block, nullptr);
  qos::Tally tally = stage.make_tally();
  EventEngine engine(stage, block, {world.scenario().duration.ns}, tally, Judging::together,
                     nullptr);
  engine.run(nullptr);
  return tally;
}

qos::Tally run_stream(Stage& stage, const Block& block, const std::atomic<bool>* stop) {
  return pings_over_connections(stage.world->scenario().push)
             ? run_pairs<StreamPings>(stage, block, stop)
             : run_pairs<StreamPair>(stage, block, stop);
}

}  // namespace flatline::sim
