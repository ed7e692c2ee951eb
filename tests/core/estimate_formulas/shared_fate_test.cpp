// Intervals and bounds of the mistake rate where few or no mistakes are seen, and several pairs err
// through one event.
//
// A node stalls for 5 s at exponential distances; whoever waits 3 s for it errs once each time. So
// the true rate is one over the mean distance and the stall's length, whoever watches. Runs expect 1
// to 3 stalls in all, where a run without any is common.

#include "sim/uncertainty/knowledge.hpp"
#include "support/catch.hpp"
#include "support/worlds.hpp"

namespace flatline {
namespace {

using test::ms;
using test::s;

scenario::Scenario world_of(std::uint32_t senders, std::uint32_t monitors) {
  scenario::Scenario scenario =
      test::push_world(senders, s(1), random::Distribution::constant(ms(1)), 0, s(2000));
  scenario.world.cluster = world::Cluster({{"worker", senders}, {"monitor", monitors}});
  scenario.push.from = scenario.world.cluster.find("worker");
  scenario.push.to = scenario.world.cluster.find("monitor");
  scenario.push.timers_first = false;
  return scenario;
}

// `nodes` nodes that all watch each other.
scenario::Scenario mesh_of(std::uint32_t nodes) {
  scenario::Scenario scenario = world_of(nodes, 1);
  scenario.world.cluster = world::Cluster({{"worker", nodes}});
  scenario.push.to = scenario.push.from;
  return scenario;
}

double senders_of(const scenario::Scenario& scenario) {
  return static_cast<double>(scenario.push.from.size());
}

// Lets each worker stall so often that `expected` stalls come in a run.
void add_stalls(scenario::Scenario& scenario, double expected) {
  const double each = scenario.duration.seconds() * senders_of(scenario) / expected;
  scenario.world.faults.random_stalls.push_back(
      {{scenario.push.from, "stall/worker#0"}, s(each - 5), random::Distribution::constant(s(5))});
}

// How many of `runs` runs have an interval, or a bound, that holds the true rate.
int covered(scenario::Scenario scenario, double expected, int runs) {
  add_stalls(scenario, expected);
  // A monitor that runs its timers first errs through its own stalls as well.
  const double sources = scenario.push.timers_first ? 2 : 1;
  const double rate =
      sources * 3600 * expected / (scenario.duration.seconds() * senders_of(scenario));
  int count = 0;
  for (int seed = 1; seed <= runs; ++seed) {
    scenario.seed = static_cast<std::uint64_t>(seed);
    const auto tally = test::run(scenario, {test::judged("fixed_timeout", {{"timeout", "3s"}})},
                                 s(10), sim::run_stream);
    const auto found = test::measured(tally, 0, scenario, "mistake_rate_per_hour");
    count += found.lo.value_or(0) <= rate && rate <= *found.hi ? 1 : 0;
  }
  return count;
}

// 95 % are promised; 91 % leaves room for the few runs that this can tell of.
void check_coverage(int runs) {
  scenario::Scenario timers_first = mesh_of(5);
  timers_first.push.timers_first = true;
  for (const double expected : {1., 2., 3.}) {
    CAPTURE(expected, runs);
    CHECK(covered(world_of(1, 5), expected, runs) >= 0.91 * runs);
    CHECK(covered(world_of(20, 1), expected, runs) >= 0.91 * runs);
    CHECK(covered(mesh_of(5), expected, runs) >= 0.91 * runs);
    CHECK(covered(timers_first, expected, runs) >= 0.91 * runs);
  }
}

}  // namespace

TEST_CASE("pairs that err through one event count once, others each by themselves") {
  const auto together = [](scenario::Scenario scenario) {
    add_stalls(scenario, 1);
    return sim::knowledge_of(scenario).together;
  };
  CHECK(together(world_of(1, 5)) == 5);    // five monitors of one sender that stalls
  CHECK(together(world_of(100, 1)) == 1);  // a hundred senders that stall by themselves
  CHECK(together(mesh_of(5)) == 4);
  scenario::Scenario mesh = mesh_of(5);
  mesh.push.timers_first = true;
  CHECK(together(mesh) == 8);
  CHECK(sim::knowledge_of(world_of(7, 3)).together == 1);  // nothing is shared

  scenario::Scenario racks = world_of(6, 2);
  const auto& workers = racks.push.from;
  racks.world.faults.random_stalls.push_back(
      {{{}, "stall/rack#0", {{"rack/0", {workers[0], workers[1], workers[2]}}}}, s(60),
       random::Distribution::constant(s(5))});
  CHECK(sim::knowledge_of(racks).together == 6);
  racks.world.faults.scheduled_partitions.push_back(
      {{workers, racks.push.to, world::Direction::a_to_b}, s(1), s(5)});
  CHECK(sim::knowledge_of(racks).together == 12);

  scenario::Scenario uplink = world_of(4, 2);
  uplink.world.default_link.loss = world::Loss{0, world::GilbertElliott{s(60), s(1), 0, 1, {}, "x"}};
  CHECK(sim::knowledge_of(uplink).together == 8);
}

TEST_CASE("where few or no mistakes are seen the interval holds the true rate", "[slow]") {
  check_coverage(100);
}

TEST_CASE("where few or no mistakes are seen the interval holds the true rate in 1000 runs each", "[exhaustive]") {
  check_coverage(1000);
}

}  // namespace flatline
