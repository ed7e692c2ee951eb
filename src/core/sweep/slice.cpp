#include "sweep/slice.hpp"

#include <algorithm>

#include "sweep/axes.hpp"
#include "sweep/one_off_split.hpp"
#include "sweep/strands.hpp"
#include "sweep/strata.hpp"
#include "sweep/work_size.hpp"

namespace flatline::sweep {
namespace {

// Whether some pairs can be simulated without the others. Checks and reports of health need the
// event engine, but couple no pairs.
bool has_independent_pairs(const scenario::Scenario& whole) {
  scenario::Scenario rest;
  rest.team = whole.team;
  rest.push.gossips = whole.push.gossips;
  rest.world.default_link = whole.world.default_link;
  rest.world.links = whole.world.links;
  return !sim::needs_events(rest);
}

}  // namespace

Slice run_slice(const Plan& plan, std::size_t w, double share, Engine engine) {
  Slice slice{plan.world(w), {}, 0, 0, 0};
  World& world = slice.world;
  const protocol::PushSettings& push = world.scenario.push;
  share = std::min(1.0, std::max(share, kSliceIntervals * push.interval.seconds() /
                                            world.scenario.duration.seconds()));
  const auto part_of = [&](Duration whole) {
    return Duration{std::max<std::int64_t>(
        1, static_cast<std::int64_t>(static_cast<double>(whole.ns) * share))};
  };
  sim::Sampling as_whole;
  as_whole.duration = world.scenario.duration;
  world.scenario.duration = part_of(world.scenario.duration);
  world.warm_up = part_of(world.warm_up);
  const sim::PreparedWorld prepared(world.scenario, world.warm_up, 0, true, as_whole);
  const std::vector<sim::JudgedSetting> settings = settings_in(world.cells);
  sim::Block block = blocks_of(world.scenario, {0, 1}).front();
  // All senders of a small world: what it costs once must not be taken for a part of each.
  if (has_independent_pairs(world.scenario))
    block.last =
        std::min(push.from.size(), std::max<std::size_t>(1, kSlicePairs / push.most_monitors()));
  slice.tally.merge(run_block(engine, prepared, settings, block, nullptr));
  // The second run, without one-off faults, takes as long.
  if (recurring_world(plan, world)) run_block(engine, prepared, settings, block, nullptr);
  slice.time = share;
  slice.pairs = static_cast<double>(block.last - block.first) /
                static_cast<double>(push.from.size()) / world.scenario.replications;
  slice.heartbeats = plan.worlds[w].heartbeats * slice.time * slice.pairs;
  return slice;
}

}  // namespace flatline::sweep
