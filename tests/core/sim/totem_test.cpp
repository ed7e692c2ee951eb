// Members of a ring find each other again, whatever has happened.

#include "flatline/protocol/totem.hpp"

#include <set>

#include "support/catch.hpp"
#include "support/elections.hpp"
#include "support/random_worlds.hpp"

namespace flatline::sim {
namespace {

using namespace test;
using protocol::TotemSettings;

/// Members that crash, stall and are cut off for two minutes, and are left alone for one.
scenario::Scenario troubled_ring(std::uint64_t seed) {
  Dice dice(seed);
  TotemSettings settings;
  settings.token = seconds(1);
  settings.token_coefficient = milliseconds(100);
  const auto size = static_cast<std::uint32_t>(2 + dice.below(6));
  scenario::Scenario scenario = team_world(settings, size, 0, minutes(3));
  scenario.seed = seed;
  if (dice.one_in(3)) scenario.world.default_link.duplicate = 0.3;
  const std::vector<NodeId> all = scenario.push.from;
  world::Faults& faults = scenario.world.faults;
  for (int i = 0; i < 10; ++i) {
    const NodeId node = all[dice.below(size)];
    std::vector<NodeId> others = all;
    std::erase(others, node);
    const Duration at = seconds(10 * i) + dice.tenths(seconds(1), 0, 50);
    const Duration length = dice.tenths(seconds(1), 1, 200);
    const std::uint64_t kind = dice.below(4);
    if (kind == 0) faults.scheduled_stalls.push_back({{node}, at, length});
    if (kind == 1) faults.scheduled_partitions.push_back({{{node}, others}, at, length});
    if (kind == 2) faults.scheduled_partitions.push_back({{{node}, {others[0]}}, at, length});
    if (kind == 3 && i % 2 == 0) faults.scheduled_crashes.push_back({node, at, length / 2});
  }
  return scenario;
}

}  // namespace

TEST_CASE("totem: all are in one ring when all trouble is over") {
  std::size_t left = 0;
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    CAPTURE(seed);
    scenario::Scenario scenario = troubled_ring(seed);
    const auto crashes = scenario.world.faults.scheduled_crashes;
    std::set<std::pair<std::uint32_t, std::uint32_t>> dead;
    for (const Announcement& each : overhear(scenario)) {
      const std::pair pair(each.by.value, each.fact.about.value);
      if (each.fact.belief == protocol::Belief::dead) {
        dead.insert(pair);
        ++left;
      } else {
        dead.erase(pair);
      }
    }
    // Who starts anew holds nobody dead.
    for (const world::ScheduledCrash& crash : crashes)
      std::erase_if(dead, [&](const auto& pair) { return pair.first == crash.node.value; });
    CHECK(dead.empty());
  }
  CHECK(left > 1000);
}

TEST_CASE("totem: who is silent for less than two timeouts stays in the ring") {
  // Tokens and letters that are lost are sent again.
  CHECK(
      TeamRun(team_world(TotemSettings(), 3, 0.1, hours(10))).value(TeamRun::kFirst, "mistakes") ==
      0);
  // The timeout is 3.65 s, all agree 4.38 s later, and the token is at most 0.69 s old.
  const auto mistakes = [](Duration length) {
    scenario::Scenario scenario = team_world(TotemSettings(), 3, 0, hours(1));
    stall_in_turn(scenario, minutes(1), length);
    return TeamRun(scenario).value(TeamRun::kFirst, "mistakes");
  };
  CHECK(mistakes(seconds(7)) == 0);
  // 59 stalls, of which the first comes before there is a ring. Only the one that was silent is
  // left out: it does not leave out the others when it wakes.
  CHECK(mistakes(seconds(9)) == 58);
}

}  // namespace flatline::sim
