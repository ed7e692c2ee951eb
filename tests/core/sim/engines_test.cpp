// The event engine and the stream engine give the same tallies to the last bit.

#include "core/sim/engines.hpp"

#include <set>
#include <string>

#include "random/instruction_set.hpp"
#include "support/tiny_pair.hpp"
#include "support/troubled_worlds.hpp"

namespace flatline::sim {
namespace {

constexpr std::uint64_t kWorlds = 500;
constexpr std::uint64_t kTroubledWorlds = 250;

void compare_random(std::uint64_t first, std::uint64_t last) {
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    tell_progress(seed);
    const auto scenario = nasty_world(seed);
    compare(scenario, some_detectors(scenario.push.interval, seed));
  }
}

void compare_troubled(std::uint64_t first, std::uint64_t last) {
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    tell_progress(seed);
    auto scenario = nasty_world(seed);
    add_trouble(scenario, seed);
    compare(scenario,
            troubled(some_detectors(scenario.push.interval, seed), scenario.push.interval, seed));
  }
}

/// Many rows on each line: with a slope and without, with a dead state, with several pauses.
std::vector<JudgedSetting> many_rows(Duration interval) {
  std::vector<JudgedSetting> settings;
  for (int i = 0; i < 20; ++i) {
    const std::string time = format_duration({interval.ns * (1 + i * i) / 40 + 1});
    const std::string threshold = format_number(0.3 + 0.4 * i);
    const std::string pause = format_duration(i % 5 == 0 ? interval : Duration{});
    settings.push_back(judged("fixed_timeout", {{"timeout", time}}));
    settings.push_back(judged("nfd_e", {{"safety_margin", time}, {"window", "6"}}));
    settings.push_back(judged(
        "phi_normal", {{"threshold", threshold}, {"window", "7"}, {"acceptable_pause", pause}}));
    settings.push_back(judged("phi_exponential", {{"threshold", threshold}, {"window", "5"}}));
    if (i % 6 == 0) settings.back().dead_after = interval;
  }
  return settings;
}

}  // namespace

TEST_CASE("both engines give the same tallies with many rows on a line", "[slow]") {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const auto scenario = nasty_world(seed);
    compare(scenario, many_rows(scenario.push.interval));
  }
}

TEST_CASE("both engines give the same tallies where deadlines and arrivals coincide") {
  // Two and a half intervals on the way: what is due at s + eta + shift is due when the heartbeat
  // of s arrives if shift is 1.5 eta, and when the next one does if it is 2.5 eta.
  auto scenario = test::push_world(2, ms(10), random::Distribution::constant(ms(25)), 0, s(20));
  for (const double loss : {0.0, 0.05}) {
    scenario.world.default_link.loss = world::Loss{loss, std::nullopt};
    for (const std::int64_t off : {-1, 0, 1}) {
      const auto around = [&](Duration d) { return format_duration(d + nanoseconds(off)); };
      std::vector<JudgedSetting> settings{judged("nfd_s", {{"shift", around(ms(15))}}),
                                          judged("nfd_s", {{"shift", around(ms(25))}}),
                                          judged("fixed_timeout", {{"timeout", around(ms(10))}}),
                                          judged("fixed_timeout", {{"timeout", around(ms(20))}})};
      compare(scenario, settings);
      // Each by itself, too: a run that is calm but for the tie.
      for (const JudgedSetting& setting : settings) compare(scenario, {setting});
    }
  }
}

TEST_CASE("both engines give the same tallies when heartbeats lie a few nanoseconds apart",
          "[slow]") {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    Dice dice(seed);
    const Duration interval{static_cast<std::int64_t>(20 + dice.below(40))};
    // Now and then one overtakes another by a nanosecond, or arrives when the next is sent.
    const Duration spread{interval.ns + static_cast<std::int64_t>(seed) - 3};
    auto scenario = test::push_world(2, interval, law(random::Family::uniform, {1}, 0, {}, spread),
                                     .02, interval * 8'000);
    scenario.seed = seed;
    if (seed % 2 == 0) scenario.push.jitter_of = protocol::JitterOf::interval;
    scenario.push.jitter_ratio = 0.1;
    compare(scenario, every_detector(interval));
  }
}

TEST_CASE("both engines give the same tallies in long calm runs, whatever the instruction set",
          "[slow]") {
  const random::InstructionSet picked = random::instruction_set();
  for (const random::InstructionSet set : random::available_instruction_sets()) {
    random::use_instruction_set(set);
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
      scenario::Scenario scenario = random_pair(seed);
      // Calm enough for runs of hundreds, long enough that only some experiments are sampled.
      scenario.world.default_link.delay = exponential(Duration{scenario.push.interval.ns / 50});
      scenario.world.default_link.loss = world::Loss{0.02, std::nullopt};
      scenario.world.default_link.duplicate.reset();
      for (auto& stalls : scenario.world.faults.random_stalls)
        stalls.mean_time_between = scenario.push.interval * 900;
      for (auto& cuts : scenario.world.faults.random_partitions)
        cuts.mean_time_between = scenario.push.interval * 2000;
      scenario.duration = scenario.push.interval * 40'000;
      CHECK(Stage::sample_every(scenario) > 1);
      compare(scenario, many_rows(scenario.push.interval));
    }
  }
  random::use_instruction_set(picked);
}

// A heartbeat is held up on the way and its sender crashes: on a link that keeps order it arrives
// together with the first ones of the next incarnation, which count from 0 again.
TEST_CASE("heartbeats that arrive at once are read in the order of sending, across a crash, too") {
  class Reads final : public Listener {
   public:
    void observed(NodeId, NodeId, const detect::Observation& seen, SimInstant at) override {
      if (at == SimInstant{ms(70).ns} && seen.kind == detect::ObservationKind::heartbeat)
        numbers.emplace_back(seen.incarnation.value, seen.seq.value);
    }
    std::vector<std::pair<std::uint32_t, std::int64_t>> numbers;
  };
  auto scenario = tiny_pair(ms(400));
  scenario.world.default_link.order = world::Order::fifo;
  world::Strikes strikes;
  strikes.at = ms(5);
  strikes.length = random::Distribution::constant(ms(8));
  scenario.world.faults.route_changes.push_back(
      {{scenario.push.from, scenario.push.to, world::Direction::a_to_b},
       "route_change/worker>monitor#0",
       strikes,
       random::Distribution::constant(ms(59))});
  scenario.world.faults.scheduled_crashes.push_back({sender_of(scenario), ms(12), ms(3)});
  // From -100 on: number 11 leaves at 10.
  const PreparedWorld world(scenario, ms(100));
  Stage stage(world, {timeout("25ms")}, 0);
  qos::Tally tally = stage.make_tally();
  Reads reads;
  EventEngine engine(stage, {0, 0, 1}, {scenario.duration.ns}, tally, Judging::one_by_one, &reads);
  engine.run(nullptr);
  CHECK(reads.numbers == std::vector<std::pair<std::uint32_t, std::int64_t>>{
                             {0, 11}, {1, 0}, {1, 1}, {1, 2}, {1, 3}, {1, 4}, {1, 5}});
  compare(scenario, every_detector(scenario.push.interval));
}

// Heartbeats far longer on the way than they are apart, which arrive together in their order.
TEST_CASE("both engines give the same tallies where links keep order and senders crash", "[slow]") {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    auto scenario = nasty_world(seed);
    const Duration interval = scenario.push.interval;
    world::LinkRule& link = scenario.world.default_link;
    link.order = world::Order::fifo;
    link.delay = exponential(interval * 20);
    scenario.world.faults.random_crashes = {
        {{scenario.world.cluster.find("worker"), "crash/worker#0"},
         interval * 8,
         exponential(interval * 2)}};
    compare(scenario, some_detectors(interval, seed));
  }
}

TEST_CASE("every detector is among those that both engines are compared with") {
  std::set<std::string> names;
  for (const JudgedSetting& setting : every_detector(seconds(1))) names.insert(setting.info->name);
  CHECK(names.size() == detect::detectors().size());
}

TEST_CASE("both engines give the same tallies in 500 random worlds", "[slow]") {
  compare_random(1, kWorlds);
}

TEST_CASE("both engines give the same tallies in 250 worlds with every trouble there is",
          "[slow]") {
  compare_troubled(1, kTroubledWorlds);
}

TEST_CASE("both engines give the same tallies in 6000 worlds with every trouble", "[exhaustive]") {
  const Seeds seeds = seeds_to_run({kTroubledWorlds + 1, kTroubledWorlds + kManyWorlds});
  compare_troubled(seeds.first, seeds.last);
}

TEST_CASE("both engines give the same tallies in 6000 random worlds", "[exhaustive]") {
  const Seeds seeds = seeds_to_run({kWorlds + 1, kWorlds + kManyWorlds});
  compare_random(seeds.first, seeds.last);
}

}  // namespace flatline::sim
