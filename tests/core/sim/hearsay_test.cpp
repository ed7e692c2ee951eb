// Heartbeats that others pass on: judged in runs or one by one, and in whatever trouble.

#include "core/sim/engines.hpp"
#include "flatline/protocol/gossip.hpp"

namespace flatline::sim {
namespace {

/// Three to eight members that lose messages, crash, stall and are cut off.
scenario::Scenario troubled_gossip(std::uint64_t seed) {
  Dice dice(seed);
  const auto members = static_cast<std::uint32_t>(3 + dice.below(6));
  scenario::Scenario scenario =
      push_world(members, seconds(1), exponential(dice.tenths(seconds(1), 1, 8)),
                 0.1 * static_cast<double>(dice.below(4)), minutes(10));
  scenario.seed = seed;
  const std::vector<NodeId> nodes = scenario.world.cluster.find("worker");
  protocol::GossipSettings gossip;
  gossip.style = protocol::GossipStyle::cassandra;
  gossip.members = nodes;
  gossip.fan_out = static_cast<std::int64_t>(1 + dice.below(3));
  if (dice.one_in(2)) gossip.seeds = {nodes[0], nodes[1]};
  if (dice.one_in(3)) gossip.phase = protocol::Phase::synchronised;
  scenario.push = gossip.pushes().value();
  world::Faults& faults = scenario.world.faults;
  if (dice.one_in(2))
    faults.random_crashes.push_back({{nodes, "crash"}, minutes(2), exponential(seconds(20))});
  if (dice.one_in(2)) {
    world::RandomStalls stalls;
    stalls.target = {nodes, "stall"};
    stalls.mean_time_between = minutes(1);
    stalls.length = exponential(seconds(5));
    faults.random_stalls.push_back(stalls);
  }
  return scenario;
}

}  // namespace

TEST_CASE("gossip: judged in runs or one by one, heartbeats give the same tallies", "[slow]") {
  std::int64_t detected = 0, mistakes = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const scenario::Scenario scenario = troubled_gossip(seed);
    const std::vector<JudgedSetting> settings{
        judged("fixed_timeout", {{"timeout", "3s"}}), judged("fixed_timeout", {{"timeout", "9s"}}),
        judged("phi_exponential", {{"threshold", "2"}, {"window", "20"}}),
        judged("cassandra", {{"phi_convict_threshold", "1"}, {"sample_size", "50"}})};
    const PreparedWorld world(scenario, seconds(60));
    const Block block{0, 0, scenario.push.from.size()};
    const qos::Tally plain = run_reference(world, settings, block, nullptr);
    INFO(seed);
    CHECK(difference(plain, run_events(world, settings, block, nullptr)).empty());
    for (const qos::RowBatch& batch : plain.rows[0].batches) {
      detected += static_cast<std::int64_t>(batch.crashes_detected);
      mistakes += static_cast<std::int64_t>(batch.mistakes);
    }
  }
  CHECK(detected > 100);
  CHECK(mistakes > 100);
}

}  // namespace flatline::sim
