// Protocols that act on nodes: who is acted on is held dead by somebody, whatever goes wrong.

#include <map>
#include <set>

#include "flatline/protocol/controller.hpp"
#include "flatline/protocol/quorum.hpp"
#include "support/catch.hpp"
#include "support/overheard.hpp"
#include "support/random_worlds.hpp"

namespace flatline::sim {
namespace {

using protocol::Belief;
using protocol::Fact;
using test::Announcement;
using test::Dice;

constexpr std::uint64_t kActingWorlds = 200;

/// Nodes in `watched` and three more that watch them. All trouble is over after the first half.
scenario::Scenario acting_world(Dice& dice) {
  scenario::Scenario scenario;
  scenario.duration = minutes(10);
  scenario.world.cluster =
      world::Cluster({{"monitor", 3}, {"watched", static_cast<std::uint32_t>(3 + dice.below(6))}});
  world::LinkRule& link = scenario.world.default_link;
  link.delay = test::exponential(dice.tenths(milliseconds(20), 1, 30));
  link.loss = world::Loss{0.1 * static_cast<double>(dice.below(4)), std::nullopt};
  if (dice.one_in(4)) link.duplicate = 0.2;
  const std::uint64_t nodes = scenario.world.cluster.size();
  std::set<NodeId> crashed;
  const auto somebody = [&] { return NodeId{static_cast<std::uint32_t>(dice.below(nodes))}; };
  for (std::uint64_t i = dice.below(8); i > 0; --i) {
    world::ScheduledCrash crash;
    crash.node = somebody();
    crash.at = dice.tenths(minutes(1), 0, 40);
    crash.recover_after = dice.tenths(seconds(10), 1, 50);
    if (crashed.insert(crash.node).second) scenario.world.faults.scheduled_crashes.push_back(crash);
  }
  for (std::uint64_t i = dice.below(8); i > 0; --i)
    scenario.world.faults.scheduled_stalls.push_back(
        {{somebody()}, dice.tenths(minutes(1), 0, 40), dice.tenths(seconds(10), 1, 50)});
  return scenario;
}

std::vector<Announcement> random_sentinels(std::uint64_t seed) {
  Dice dice(seed);
  scenario::Scenario scenario = acting_world(dice);
  scenario.seed = seed;
  protocol::QuorumSettings settings;
  settings.monitors = scenario.world.cluster.find("monitor");
  settings.of = scenario.world.cluster.find("watched");
  settings.gather_members();
  settings.votes = static_cast<std::int64_t>(1 + dice.below(3));
  settings.timeout = dice.tenths(seconds(1), 5, 50);
  settings.failover_timeout = dice.tenths(seconds(10), 5, 20);
  return test::overhear(scenario, settings);
}

std::vector<Announcement> random_controller(std::uint64_t seed) {
  Dice dice(seed);
  scenario::Scenario scenario = acting_world(dice);
  scenario.seed = seed;
  protocol::ControllerSettings settings;
  settings.controller = {NodeId{0}};
  settings.watched = scenario.world.cluster.find("watched");
  settings.gather_members();
  settings.interval = dice.tenths(seconds(1), 5, 20);
  settings.grace = settings.interval * 4;
  settings.check_every = dice.tenths(seconds(1), 5, 20);
  if (dice.one_in(2)) {
    settings.evict = protocol::Eviction{dice.tenths(seconds(10), 0, 20), 1, 0.1, 3};
  } else {
    settings.copy = protocol::Copying{100'000'000, 10, 1'000'000};
    settings.copy->at_once = static_cast<std::int64_t>(dice.below(3));
  }
  return test::overhear(scenario, settings);
}

/// How often something was done about a node, and how often though nobody held it dead.
struct Acts {
  int all = 0, baseless = 0;
};

Acts acts_in(const std::vector<Announcement>& log) {
  Acts acts;
  std::map<NodeId, std::set<NodeId>> dead_to;
  for (const Announcement& each : log) {
    if (each.fact.kind == Fact::Kind::believes && each.fact.belief == Belief::dead) {
      dead_to[each.fact.about].insert(each.by);
    } else if (each.fact.kind == Fact::Kind::believes) {
      dead_to[each.fact.about].erase(each.by);
    } else if (each.fact.kind == Fact::Kind::acted && each.fact.holds) {
      ++acts.all;
      acts.baseless += dead_to[each.fact.about].empty() ? 1 : 0;
    }
  }
  return acts;
}

/// A monitor that acts on the first suspicion: what the tests have to find.
std::vector<Announcement> hasty(std::vector<Announcement> log) {
  for (Announcement& each : log) {
    if (each.fact.belief == Belief::suspect) each.fact = {Fact::Kind::acted, each.fact.about};
  }
  return log;
}

}  // namespace

TEST_CASE("acting: nothing is done about a node that nobody holds dead", "[slow]") {
  int sentinels = 0, controllers = 0, found = 0;
  for (std::uint64_t seed = 1; seed <= kActingWorlds; ++seed) {
    INFO("seed " << seed);
    const std::vector<Announcement> log = random_sentinels(seed);
    const Acts switched = acts_in(log), controlled = acts_in(random_controller(seed));
    CHECK(switched.baseless == 0);
    CHECK(controlled.baseless == 0);
    sentinels += switched.all;
    controllers += controlled.all;
    found += acts_in(hasty(log)).baseless;
  }
  CHECK(sentinels > 50);
  CHECK(controllers > 50);
  CHECK(found > 50);
}

TEST_CASE("acting: masters of a Redis Cluster that are back are trusted again") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    INFO("seed " << seed);
    Dice dice(seed);
    scenario::Scenario scenario = acting_world(dice);
    scenario.seed = seed;
    scenario.world.default_link.loss.reset();
    protocol::QuorumSettings settings;
    settings.product = protocol::QuorumSettings::Product::redis_cluster;
    settings.monitors = settings.of = scenario.world.cluster.find("watched");
    settings.gather_members();
    settings.timeout = dice.tenths(seconds(1), 50, 150);
    std::map<NodeId, std::int64_t> ended;  // each crashes once, and what it held is gone
    for (const world::ScheduledCrash& crash : scenario.world.faults.scheduled_crashes)
      ended[crash.node] = crash.at.ns;
    std::map<std::pair<NodeId, NodeId>, Belief> held;
    for (const Announcement& each : test::overhear(scenario, settings)) {
      const auto crash = ended.find(each.by);
      if (each.fact.kind == Fact::Kind::believes &&
          (crash == ended.end() || each.at.ns > crash->second))
        held[{each.by, each.fact.about}] = each.fact.belief;
    }
    // The last trouble is over 5 minutes before the end.
    for (const auto& [pair, belief] : held) CHECK(belief == Belief::alive);
  }
}

}  // namespace flatline::sim
