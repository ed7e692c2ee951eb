// A simulated heartbeat that arrives exactly on its deadline is late.

#include <cmath>
#include <string>
#include <vector>

#include "core/sim/engines.hpp"
#include "sim/retrace.hpp"
#include "support/tiny_pair.hpp"

namespace flatline::sim {
namespace {

constexpr double kLossOfTies = 0.1, kBeats = 40'000;

scenario::Scenario steady_world(double loss) {
  return push_world(2, s(1), random::Distribution::constant(ms(1)), loss, s(kBeats / 2));
}

scenario::Scenario with_jitter(scenario::Scenario scenario) {
  scenario.world.default_link.delay = law(random::Family::uniform, ms(0.999), 0, {}, ms(1.001));
  return scenario;
}

Counts counted(const scenario::Scenario& scenario, const JudgedSetting& setting,
               std::size_t row = 0) {
  return counts(run(scenario, {setting}, s(1500), run_stream), row);
}

// Each waits for exactly three intervals.
std::vector<JudgedSetting> tied_settings() {
  return {timeout("3s"),
          judged("missed_beats", {{"misses", "3"}}),
          judged("nfd_s", {{"shift", "2001ms"}}),
          judged("nfd_e", {{"safety_margin", "2s"}}),
          judged("session", {{"timeout", "3s"}, {"expiry", "plain"}}),
          judged("health_check", {{"interval", "1s"}, {"timeout", "1s"}, {"fall", "2"}})};
}

TEST_CASE("two losses trip a wait of three intervals") {
  // The tolerance is four standard deviations of a Poisson count.
  const double expected = kBeats * (1 - kLossOfTies) * kLossOfTies * kLossOfTies;
  const auto is_expected = [&](const Counts& found) {
    return std::abs(static_cast<double>(found.mistakes) - expected) < 4 * std::sqrt(expected);
  };
  for (const JudgedSetting& setting : tied_settings()) {
    INFO(setting.info->name);
    const Counts steady = counted(steady_world(kLossOfTies), setting);
    CHECK(is_expected(steady));
    // The same heartbeats are lost, and jitter makes about half of the ties late.
    const Counts jittered = counted(with_jitter(steady_world(kLossOfTies)), setting);
    CHECK(jittered.mistakes < steady.mistakes);
    CHECK(jittered.mistakes > steady.mistakes / 3);
  }
  JudgedSetting dead = timeout("1500ms");
  dead.dead_after = ms(1500);
  CHECK(is_expected(counted(steady_world(kLossOfTies), dead, 1)));
}

TEST_CASE("a tie is a false alarm of one nanosecond, and moves no deadline") {
  const qos::Tally tally = run(tiny_pair(ms(100)), {timeout("10ms")}, ms(50));
  CHECK(counts(tally, 0).mistakes == 10);
  CHECK(counts(tally, 0).suspected_ns == 10);
  CHECK(tally.rows[0].detection_max_ns == ms(11).ns);
  CHECK(counted(steady_world(0), timeout("1000000001ns")).mistakes == 0);
}

TEST_CASE("the timeline and a retraced alarm show a tie") {
  const scenario::Scenario scenario = tiny_pair(ms(30));
  const JudgedSetting setting = timeout("10ms");
  CHECK(instants(scenario, {setting}, ms(50), "suspect").size() == 3);
  const PreparedWorld world(scenario, ms(50), 10);
  const qos::Mistake listed =
      run_stream(world, {setting}, {0, 0, 1}, nullptr).first_mistakes.of(0).at(1);
  const auto alarm = retrace(scenario, ms(50), setting, 0, listed);
  REQUIRE(alarm);
  CHECK(alarm->mistake.end.ns == ms(11).ns);
  CHECK(alarm->last_arrival == SimInstant{ms(1).ns});
}

TEST_CASE("all engines agree on ties") {
  std::vector<JudgedSetting> settings = tied_settings();
  settings.push_back(judged("missed_beats", {{"misses", "2"}, {"up_after", "3"}}));
  settings.push_back(judged("phi_normal", {{"threshold", "8"}, {"window", "5"}}));
  std::vector<JudgedSetting> grid;
  grid.reserve(40);
  for (int i = 0; i < 40; ++i) grid.push_back(timeout(std::to_string(2000 + 100 * i) + "ms"));
  for (const std::uint32_t monitors : {1U, 3U}) {
    scenario::Scenario scenario = steady_world(kLossOfTies);
    scenario.duration = s(3000);
    scenario.world.cluster = world::Cluster({{"worker", 2}, {"monitor", monitors}});
    scenario.push.to = scenario.world.cluster.find("monitor");
    const PreparedWorld world(scenario, s(10), 20, true, {64});
    compare(world, settings);
    compare(world, grid);
  }
  // Calm time is skipped up to the tie, and not over it.
  CHECK(compare(PreparedWorld(steady_world(0.02), s(10), 20, false), {timeout("3s")}) > 0);
}

TEST_CASE("a detector that remembers its verdicts takes a tie for a suspicion") {
  const JudgedSetting slow_to_trust = judged("missed_beats", {{"misses", "3"}, {"up_after", "2"}});
  const Counts slow = counted(steady_world(kLossOfTies), slow_to_trust);
  CHECK(slow.ended > 0);
  CHECK(slow.ended_ns >= slow.ended * s(1).ns);

  const JudgedSetting closing =
      judged("session", {{"timeout", "10ms"}, {"expiry", "plain"}, {"after_expiry", "closed"}});
  CHECK(counts(run(tiny_pair(ms(100)), {closing}, ms(50)), 0).suspected_ns == ms(100).ns);
}

TEST_CASE("a margin that is learnt from jitter does not err where there is none") {
  for (const JudgedSetting& setting :
       {judged("phi_normal", {{"threshold", "8"}}), judged("phi_logistic", {{"threshold", "8"}}),
        judged("phi_weibull", {{"threshold", "16"}}), judged("kappa", {{"threshold", "1"}}),
        judged("bertier", {{"variation_weight", "8"}})}) {
    INFO(setting.info->name);
    scenario::Scenario scenario = steady_world(0);
    scenario.duration = s(500);
    CHECK(counted(with_jitter(scenario), setting).mistakes == 0);
    CHECK(counted(scenario, setting).mistakes == 0);
  }
}

}  // namespace
}  // namespace flatline::sim
