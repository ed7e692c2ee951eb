// Tests that both engines give the same tallies when clocks drift, jump or tick coarsely. Judging
// consecutive heartbeats as one batch (a "run") must equal judging the heartbeats one by one.

#include <string>
#include <vector>

#include "core/sim/engines.hpp"
#include "support/troubled_worlds.hpp"

namespace flatline::sim {
namespace {

void add_wrong_clock(scenario::Scenario& scenario, const char* who, Dice& dice) {
  const Duration interval = scenario.push.interval;
  world::ClockRule rule;
  rule.nodes = scenario.world.cluster.find(who);
  if (dice.one_in(2)) rule.drift_ppm = dice.one_in(2) ? 100'000 : -100'000;
  if (dice.one_in(2)) rule.drift_spread_ppm = 50;
  if (dice.one_in(2)) rule.wander_ppm = dice.one_in(2) ? 1 : 100'000;
  // A coarse timer skips heartbeats: some, most, or more than a block of them.
  if (dice.one_in(2)) rule.granularity = dice.tenths(interval, 0, dice.one_in(2) ? 12 : 40);
  if (dice.one_in(12)) rule.granularity = interval * 600;
  scenario.world.clocks.push_back(rule);
  for (const std::int64_t sign : {1, -1}) {
    if (dice.one_in(2)) continue;
    world::Strikes strikes;
    strikes.mean_time_between = interval * (dice.one_in(2) ? 5 : 200);
    scenario.world.faults.clock_steps.push_back(
        {{rule.nodes, std::string("clock_step/") + who + "#" + std::to_string(sign + 1)},
         strikes,
         dice.tenths(interval, 1, 40) * sign});
  }
}

// Calm enough for long runs, with a few faults that end them.
scenario::Scenario world_with_wrong_clocks(std::uint64_t seed) {
  Dice dice(seed * 104'729);
  scenario::Scenario scenario = nasty_world(seed);
  const Duration interval = scenario.push.interval;
  world::LinkRule& link = scenario.world.default_link;
  link.delay = exponential(dice.tenths(interval, 0, 3) + nanoseconds(1));
  link.loss = world::Loss{0.02, std::nullopt};
  link.duplicate.reset();
  world::Faults& faults = scenario.world.faults;
  for (auto& stalls : faults.random_stalls) stalls.mean_time_between = interval * 300;
  for (auto& cuts : faults.random_partitions) cuts.mean_time_between = interval * 700;
  for (auto& crashes : faults.random_crashes) crashes.mean_time_between = interval * 700;
  scenario.duration = interval * 2'000;
  scenario.replications = 1;
  if (seed % 3 != 0) add_wrong_clock(scenario, "worker", dice);
  if (seed % 3 != 1) add_wrong_clock(scenario, "monitor", dice);
  return scenario;
}

}  // namespace

TEST_CASE("both engines give the same tallies in long runs with wrong clocks", "[slow]") {
  for (std::uint64_t seed = 1; seed <= 90; ++seed) {
    const scenario::Scenario scenario = world_with_wrong_clocks(seed);
    const Duration interval = scenario.push.interval;
    std::vector<JudgedSetting> settings = troubled(some_detectors(interval, seed), interval, seed);
    // Adds enough fixed timeouts to be tallied together, and nfd_s, which reads the sender's times.
    for (std::int64_t i = 0; i < 18; ++i) {
      settings.push_back(
          judged("fixed_timeout", {{"timeout", format_duration(interval * (3 + i) / 2)}}));
      settings.back().wall_clock = seed % 2 == 0;
    }
    settings.push_back(judged("nfd_s", {{"shift", format_duration(interval * 2)}}));
    compare(scenario, settings);
  }
}

}  // namespace flatline::sim
