// Routers that share an address, and how the ledger judges them.

#include "flatline/protocol/vrrp.hpp"

#include <set>

#include "support/catch.hpp"
#include "support/elections.hpp"
#include "support/random_worlds.hpp"

namespace flatline::sim {
namespace {

using namespace test;
using protocol::VrrpSettings;

constexpr std::size_t kReplaced = 5;  // its row

/// Who leads in the end, by what members said.
std::set<std::uint32_t> masters_at_end(scenario::Scenario scenario) {
  std::set<std::uint32_t> masters;
  for (const Announcement& each : overhear(scenario)) {
    if (each.fact.holds) {
      masters.insert(each.by.value);
    } else {
      masters.erase(each.by.value);
    }
  }
  return masters;
}

}  // namespace

TEST_CASE("vrrp: a master that comes back takes over again, unless it may not") {
  for (const bool preempt : {true, false}) {
    VrrpSettings settings;
    settings.preempt = preempt;
    scenario::Scenario scenario = team_world(settings, 3, 0, minutes(5));
    scenario.world.faults.scheduled_crashes.push_back({NodeId{0}, minutes(1), seconds(30)});
    const TeamRun run(scenario);
    // Nobody was held dead who lived: to make way is no mistake.
    CHECK(run.value(kReplaced, "mistakes") == 0);
    CHECK(run.value(kReplaced, "missed") == 0);
    CHECK(run.value(kReplaced, "detection_time_mean_s") > 2.6);
    CHECK(run.value(kReplaced, "detection_time_mean_s") < 3.7);
    std::vector<std::uint32_t> led;
    for (const Announcement& each : overhear(scenario)) {
      if (each.fact.holds) led.push_back(each.by.value);
    }
    CHECK(led ==
          (preempt ? std::vector<std::uint32_t>{0, 1, 0} : std::vector<std::uint32_t>{0, 1}));
  }
}

TEST_CASE("vrrp: two lead while they are cut off, and then the better one") {
  VrrpSettings settings;
  settings.preempt = false;
  scenario::Scenario scenario = team_world(settings, 3, 0, minutes(5));
  scenario.world.faults.scheduled_partitions.push_back(
      {{{NodeId{0}}, {NodeId{1}, NodeId{2}}}, minutes(1), seconds(20)});
  const TeamRun run(scenario);
  CHECK(run.value(kReplaced, "mistakes") == 1);
  // From 2.7 to 3.7 s after the cut to the first advert behind it.
  CHECK(run.value(kReplaced, "two_leaders_s") > 16.3);
  CHECK(run.value(kReplaced, "two_leaders_s") < 18.4);
  CHECK(masters_at_end(scenario) == std::set<std::uint32_t>{0});
}

TEST_CASE("vrrp: one leads when all trouble is over") {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    CAPTURE(seed);
    Dice dice(seed);
    VrrpSettings settings;
    settings.preempt = dice.one_in(2);
    settings.priority_step = dice.one_in(3) ? 0 : 10;
    const auto size = static_cast<std::uint32_t>(2 + dice.below(4));
    scenario::Scenario scenario = team_world(settings, size, 0, seconds(100));
    scenario.seed = seed;
    const std::vector<NodeId> all = scenario.push.from;
    for (int i = 0; i < 6; ++i) {
      const NodeId node = all[dice.below(size)];
      std::vector<NodeId> others = all;
      std::erase(others, node);
      const Duration at = seconds(10 * i) + dice.tenths(seconds(1), 0, 50);
      const Duration length = dice.tenths(seconds(1), 1, 200);
      world::Faults& faults = scenario.world.faults;
      if (dice.one_in(2)) {
        faults.scheduled_partitions.push_back({{{node}, others}, at, length});
      } else {
        faults.scheduled_stalls.push_back({{node}, at, length});
      }
    }
    const std::set<std::uint32_t> masters = masters_at_end(scenario);
    CHECK(masters.size() == 1);
    if (settings.preempt && settings.priority_step > 0) CHECK(masters.count(0) == 1);
  }
}

}  // namespace flatline::sim
