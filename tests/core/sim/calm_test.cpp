// Tests that the fast (stream) simulator, which skips uneventful time, counts what the event-driven
// one does, and that a sample of heartbeats gives the detection times that all give.

#include <map>
#include <string>

#include "core/sim/engines.hpp"
#include "qos/measures.hpp"
#include "qos/tally_bytes.hpp"
#include "random/instruction_set.hpp"
#include "support/calm_worlds.hpp"

namespace flatline::sim {
namespace {

constexpr std::uint64_t kCalmWorlds = 400;

struct Passed {
  std::int64_t heartbeats = 0, of = 0;
  std::map<std::string, std::int64_t> by_detector;
};

Passed compare_calm(std::uint64_t first, std::uint64_t last) {
  const random::InstructionSet picked = random::instruction_set();
  const auto sets = random::available_instruction_sets();
  Passed all;
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    tell_progress(seed);
    random::use_instruction_set(sets[seed / 7 % sets.size()]);
    CalmWorldMaker maker(seed);
    const scenario::Scenario& scenario = maker.scenario();
    const std::vector<JudgedSetting> settings = maker.settings();
    const PreparedWorld world(scenario, scenario.push.interval * 10,
                              seed % 3 == 0 ? 1000 : seed % 4, seed % 7 != 0,
                              {std::int64_t{4} << (seed % 5)});
    const std::int64_t passed = compare(world, settings);
    all.heartbeats += passed;
    all.of += static_cast<std::int64_t>(heartbeats_of(scenario, scenario.duration));
    for (const JudgedSetting& setting : settings) all.by_detector[setting.info->name] += passed;
  }
  random::use_instruction_set(picked);
  return all;
}

qos::Tally tally_with(const scenario::Scenario& scenario,
                      const std::vector<JudgedSetting>& settings, std::int64_t sample_size) {
  const PreparedWorld world(scenario, scenario.push.interval * 200, 0, true, {sample_size});
  return run_stream(world, settings, {0, 0, scenario.push.from.size()}, nullptr);
}

double measure_of(const qos::Tally& tally, const scenario::Scenario& scenario, std::size_t row,
                  std::string_view name) {
  const auto all = qos::measure(tally, row, scenario.duration, scenario.replications);
  return all.at(qos::measure_index(name)).mean.value_or(-1);
}

// Four million heartbeats with a long tail of delays, losses, and stalls at both ends.
scenario::Scenario long_world() {
  auto scenario = push_world(8, s(1), law(random::Family::pareto, ms(20), 3), 0.01, s(500'000));
  scenario.push.jitter_of = protocol::JitterOf::interval;
  scenario.push.jitter_ratio = 0.1;
  for (const std::string group : {"worker", "monitor"})
    scenario.world.faults.random_stalls.push_back(
        {{scenario.world.cluster.find(group), "stall/" + group + "#0"},
         s(20'000),
         exponential(s(8))});
  return scenario;
}

}  // namespace

TEST_CASE("both engines give the same tallies in 400 worlds that are mostly calm", "[slow]") {
  const Passed passed = compare_calm(1, kCalmWorlds);
  CHECK(passed.heartbeats > passed.of / 10);
  for (const auto& [detector, heartbeats] : passed.by_detector) {
    INFO(detector);
    CHECK(heartbeats > 1000);
  }
}

TEST_CASE("both engines give the same tallies in 6000 worlds that are mostly calm",
          "[exhaustive]") {
  const Seeds seeds = seeds_to_run({kCalmWorlds + 1, kCalmWorlds + kManyWorlds});
  const Passed passed = compare_calm(seeds.first, seeds.last);
  CHECK(passed.heartbeats > passed.of / 10);
  std::fprintf(stderr, "passed over %lld of %lld heartbeats\n",
               static_cast<long long>(passed.heartbeats), static_cast<long long>(passed.of));
}

TEST_CASE("a long calm run simulates few of its heartbeats") {
  const scenario::Scenario scenario = long_world();
  for (const JudgedSetting& setting : {judged("fixed_timeout", {{"timeout", "4s"}}),
                                       judged("akka", {{"max_sample_size", "100"}})}) {
    const PreparedWorld world(scenario, s(200), 0, true, {1 << 12});
    Stage stage(world, {setting}, 0);
    run_stream(stage, {0, 0, scenario.push.from.size()}, nullptr);
    INFO(setting.info->name);
    CHECK(stage.passed_over > heartbeats_of(scenario, scenario.duration) * 8 / 10);
  }
}

// A sixteenth of the usual sample is four times less exact, and still has the third digit.
TEST_CASE("a sample gives the detection times of all heartbeats to 0.1 %", "[slow]") {
  scenario::Scenario scenario = long_world();
  std::vector<JudgedSetting> settings{judged("fixed_timeout", {{"timeout", "2.5s"}}),
                                      judged("cassandra", {{"sample_size", "100"}})};
  for (const char* timeout : {"2s", "3s", "5s", "30s"})
    settings.push_back(judged("fixed_timeout", {{"timeout", timeout}, {"restart_on", "newest"}}));
  const std::size_t with_exact_longest = settings.size();
  for (const char* threshold : {"2", "3", "5", "8"})
    settings.push_back(judged("phi_exponential", {{"threshold", threshold}, {"window", "100"}}));
  const qos::Tally sampled = tally_with(scenario, settings, Sampling{}.size / 16);
  scenario.times_all = true;
  const qos::Tally all = tally_with(scenario, settings, Sampling{}.size / 16);
  REQUIRE((sampled.sampled && !all.sampled));
  CHECK(qos::tally_of(qos::to_bytes(sampled)).value_or(all).sampled);
  for (std::size_t row = 0; row < settings.size(); ++row) {
    const auto ratio = [&](std::string_view name) {
      return measure_of(sampled, scenario, row, name) / measure_of(all, scenario, row, name);
    };
    INFO("row " << row);
    const double tolerance = row < with_exact_longest ? 0.001 : 0.003;
    for (const char* name :
         {"detection_time_mean_s", "detection_time_p50_s", "detection_time_p99_s"}) {
      INFO(name);
      CHECK(std::abs(ratio(name) - 1) < tolerance);
    }
    for (const char* name : {"mistakes", "already_suspected", "query_accuracy"})
      CHECK(measure_of(sampled, scenario, row, name) == measure_of(all, scenario, row, name));
    if (settings[row].info->name == "fixed_timeout") CHECK(ratio("detection_time_max_s") == 1);
  }
}

TEST_CASE("a detector that remembers a stall has its longest detection time in the sample") {
  scenario::Scenario scenario = push_world(8, s(1), exponential(ms(20)), 0.01, s(200'000));
  scenario.world.faults.scheduled_stalls.push_back({{scenario.push.from[0]}, s(100'000), s(120)});
  const std::vector<JudgedSetting> settings{
      judged("phi_normal", {{"threshold", "8"}, {"window", "100"}, {"min_deviation", "500ms"}})};
  const double sampled =
      measure_of(tally_with(scenario, settings, 1 << 10), scenario, 0, "detection_time_max_s");
  scenario.times_all = true;
  CHECK(sampled > 60);
  CHECK(sampled ==
        measure_of(tally_with(scenario, settings, 1 << 10), scenario, 0, "detection_time_max_s"));
}

TEST_CASE("a rare delay of one fixed length gives the longest detection time") {
  random::Distribution delay;
  delay.family = random::Family::mixture;
  delay.mixture = {{0.9999, random::Distribution::constant(ms(10))},
                   {0.0001, random::Distribution::constant(ms(700))}};
  const scenario::Scenario scenario = push_world(1, s(1), delay, 0, s(1'000'000));
  const qos::Tally tally =
      tally_with(scenario, {judged("fixed_timeout", {{"timeout", "3s"}})}, 256);
  CHECK(std::abs(measure_of(tally, scenario, 0, "detection_time_max_s") - 3.7) < 1e-9);
}

TEST_CASE("a row has the same mean detection time alone and among others") {
  const scenario::Scenario scenario = long_world();
  std::vector<JudgedSetting> settings;
  settings.reserve(20);
  for (int i = 0; i < 20; ++i)
    settings.push_back(judged("fixed_timeout", {{"timeout", format_duration(ms(2500 + 250 * i))}}));
  const qos::Tally among = tally_with(scenario, settings, 1 << 14);
  const qos::Tally alone = tally_with(scenario, {settings[5]}, 1 << 14);
  for (const char* name : {"detection_time_mean_s", "detection_time_max_s", "mistakes"})
    CHECK(measure_of(among, scenario, 5, name) == measure_of(alone, scenario, 0, name));
}

}  // namespace flatline::sim
