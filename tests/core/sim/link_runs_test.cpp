// Tests that the fast (stream) simulator handles most heartbeats in batches ("runs") on every kind
// of network link, and still counts what the event-driven simulator does.

#include <functional>
#include <string>
#include <vector>

#include "core/sim/engines.hpp"

namespace flatline::sim {
namespace {

struct KindOfLink {
  std::string name;
  std::function<void(world::LinkRule&)> make;
};

// Heartbeats are 100 ms apart. Those that a stall of 1 s has held back arrive in any order.
void record_stalls(world::LinkRule& link) {
  Dice dice(1);
  random::Distribution delays, stalls;
  delays.family = stalls.family = random::Family::empirical;
  for (std::int64_t i = 0; i < 3000; ++i) {
    delays.values.push_back(static_cast<std::int64_t>(dice.below(20'000'000)));
    stalls.values.push_back(std::max<std::int64_t>(0, 10 - i % 200) * ms(100).ns);
  }
  link.delay = delays;
  link.stretches = world::Stretches{s(30), ms(100), stalls};
}

std::vector<KindOfLink> kinds_of_links() {
  using Rule = world::LinkRule;
  return {{"duplicates", [](Rule& link) { link.duplicate = .05; }},
          {"duplicates in order, long on their way",
           [](Rule& link) {
             link.duplicate = .05;
             link.order = world::Order::fifo;
             link.delay = exponential(ms(60), s(2));
           }},
          {"overtaking", [](Rule& link) { link.delay = exponential(ms(40)); }},
          {"correlated", [](Rule& link) { link.correlation_time = s(2); }},
          {"recorded", record_stalls},
          {"queue", [](Rule& link) { link.queue = world::Queue{125'000, 9000, .6, 1500, ""}; }},
          {"tcp", [](Rule& link) { link.transport = world::Transport::tcp; }},
          {"tcp that gives up", [](Rule& link) {
             link.transport = world::Transport::tcp;
             link.tcp = world::Tcp{ms(200), s(1), 2};
             link.loss->bursts = world::GilbertElliott{s(20), s(1), .05, .9};
           }}};
}

scenario::Scenario world_with(const KindOfLink& kind, std::uint64_t seed) {
  auto scenario = push_world(2, ms(100), exponential(ms(10)), .05, s(200));
  scenario.seed = seed;
  if (seed % 2 == 0) scenario.push.jitter_of = protocol::JitterOf::interval;
  scenario.push.jitter_ratio = .1;
  kind.make(scenario.world.default_link);
  return scenario;
}

}  // namespace

TEST_CASE("most heartbeats go in runs on every kind of link") {
  for (const KindOfLink& kind : kinds_of_links()) {
    INFO(kind.name);
    const scenario::Scenario scenario = world_with(kind, 2);
    const PreparedWorld world(scenario, s(1));
    Stage stage(world, literature(scenario.push.interval), 0);
    const qos::Tally tally = run_stream(stage, {0, 0, 2}, nullptr);
    std::int64_t delivered = 0;
    for (const qos::CommonBatch& batch : tally.common) delivered += batch.delivered;
    CHECK(delivered > 3000);
    CHECK(stage.in_runs > delivered * 3 / 4);
  }
}

TEST_CASE("both engines give the same tallies in long runs on every kind of link", "[slow]") {
  for (const KindOfLink& kind : kinds_of_links()) {
    INFO(kind.name);
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
      scenario::Scenario scenario = world_with(kind, seed);
      const std::vector<NodeId> from = scenario.push.from, to = scenario.push.to;
      world::Faults& faults = scenario.world.faults;
      if (seed > 2) {
        faults.random_partitions.push_back({{from, to, {}}, "cut", s(30), exponential(ms(500))});
        world::Strikes strikes;
        strikes.mean_time_between = s(30);
        strikes.length = exponential(ms(500));
        faults.hold_ups.push_back({{from, to, world::Direction::a_to_b}, "hold", strikes});
      }
      if (seed > 4) {
        faults.random_crashes.push_back({{from, "crash"}, s(50), exponential(ms(300))});
        faults.random_stalls.push_back({{to, "stall"}, s(40), exponential(ms(300)), {}});
        scenario.world.clocks.push_back({from, 300.0, {}, 50.0, {}});
      }
      compare(scenario, some_detectors(scenario.push.interval, seed));
    }
  }
}

}  // namespace flatline::sim
