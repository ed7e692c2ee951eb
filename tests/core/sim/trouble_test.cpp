// Guards, clocks, gray failures and what a mistake is blamed on, worked out by hand; beats leave at
// 0, 10, 20 ... ms and take 1 ms.

#include "sim/verdicts/guard.hpp"
#include "support/catch.hpp"
#include "support/tiny_pair.hpp"

namespace flatline::sim {
namespace {

using namespace test;
using Instants = std::vector<double>;

const auto kWarmUp = ms(100);

JudgedSetting guarded(const std::string& time, double pause, double hold) {
  JudgedSetting out = timeout(time);
  out.guard = detect::PauseGuard{ms(pause), ms(hold)};
  return out;
}

scenario::Scenario monitor_stalled(double at, double length) {
  auto scenario = tiny_pair(ms(400));
  scenario.world.faults.scheduled_stalls.push_back(
      {{monitor_of(scenario)}, ms(at), ms(length), world::OnWake::send});
  return scenario;
}

std::int64_t blamed(const qos::Tally& tally, qos::Cause cause, std::size_t row = 0) {
  return tally.rows[row].causes[static_cast<std::size_t>(cause)];
}

world::Strikes once(double at, double length) {
  world::Strikes out;
  out.at = ms(at);
  out.length = random::Distribution::constant(ms(length));
  return out;
}

}  // namespace

TEST_CASE("the first trouble is found, and a timeline may begin just before it") {
  auto scenario = tiny_pair(ms(100'000));
  const PreparedWorld calm(scenario, kWarmUp);
  const std::vector<JudgedSetting> settings{timeout("25ms")};
  CHECK_FALSE(first_trouble(calm, settings, {0, 0, 1}, scenario.duration).has_value());

  // The last beat before the stall comes at 90,001, so it is suspected at 90,026.
  scenario.world.faults.scheduled_stalls.push_back(
      {{sender_of(scenario)}, ms(90'005), ms(50), world::OnWake::send});
  const PreparedWorld world(scenario, kWarmUp);
  CHECK(first_trouble(world, settings, {0, 0, 1}, scenario.duration) == SimInstant{ms(90'026).ns});
  CHECK_FALSE(first_trouble(world, settings, {0, 0, 1}, ms(80'000)).has_value());

  // What began before the timeline and lasts is there from its begin.
  const auto seen =
      record_timeline(world, settings, {0, 0, 1}, ms(40), 1000, SimInstant{ms(90'030).ns});
  REQUIRE(seen.size() > 3);
  const auto is = [&](std::size_t i, const char* event, double at) {
    return std::string_view(seen[i].event) == event && seen[i].at.ns == ms(at).ns;
  };
  CHECK((is(0, "stall", 90'030) || is(1, "stall", 90'030)));
  CHECK((is(0, "suspect", 90'030) || is(1, "suspect", 90'030)));
  CHECK(is(2, "wake", 90'055));
  CHECK(seen.back().at < SimInstant{ms(90'070).ns});
}

TEST_CASE("a monitor whose timers run first suspects on waking and trusts in the same instant") {
  auto scenario = monitor_stalled(95, 50);
  scenario.push.timers_first = true;
  CHECK(instants(scenario, {timeout("25ms")}, kWarmUp, "suspect") == Instants{145});
  CHECK(instants(scenario, {timeout("25ms")}, kWarmUp, "trust").back() == 145);
  const auto tally = run(scenario, {timeout("25ms")}, kWarmUp);
  CHECK(counts(tally, 0).mistakes == 1);
  CHECK(counts(tally, 0).suspected_ns == 0);
  CHECK(blamed(tally, qos::Cause::monitor_stall) == 1);
}

TEST_CASE("a guard holds what is due after a pause that is too long, and only that") {
  auto scenario = monitor_stalled(95, 50);
  scenario.world.faults.scheduled_crashes.push_back({sender_of(scenario), ms(99), std::nullopt});
  // The last beat comes at 91: due at 116, while the monitor sleeps; it wakes at 145.
  const auto suspects_at = [&](const JudgedSetting& setting) {
    return instants(scenario, {setting}, kWarmUp, "suspect");
  };
  CHECK(suspects_at(timeout("25ms")) == Instants{145});
  CHECK(suspects_at(guarded("25ms", 49, 40)) == Instants{185});
  CHECK(suspects_at(guarded("25ms", 50, 40)) == Instants{145});   // not longer than the pause
  CHECK(suspects_at(guarded("150ms", 49, 40)) == Instants{241});  // due after the hold
  // A pause within the hold renews it.
  scenario.world.faults.scheduled_stalls.push_back(
      {{monitor_of(scenario)}, ms(170), ms(50), world::OnWake::send});
  CHECK(suspects_at(guarded("25ms", 49, 40)) == Instants{260});
}

TEST_CASE("with checks the pause is from look to look, and the hold ends at a look") {
  auto scenario = monitor_stalled(95, 50);
  scenario.world.faults.scheduled_crashes.push_back({sender_of(scenario), ms(99), std::nullopt});
  for (const double pause : {49., 58., 61.}) {
    JudgedSetting setting = guarded("25ms", pause, 40);
    setting.check_every = ms(10);
    const Instants found = instants(scenario, {setting}, kWarmUp, "suspect");
    REQUIRE(found.size() == 1);
    // The last look before the stall was up to 10 ms before 95: the looks are 50 to 60 ms apart.
    if (pause < 50) CHECK((found[0] > 185 && found[0] <= 195));
    if (pause > 60) CHECK(found[0] == 145);
  }
}

TEST_CASE("a grid of checks moves an instant to a look, and leaves the two ends of time alone") {
  const CheckGrid grid{ms(10), ms(3)};
  CHECK(grid.from(SimInstant{ms(14).ns}) == SimInstant{ms(23).ns});
  CHECK(grid.upto(SimInstant{ms(14).ns}) == SimInstant{ms(13).ns});
  for (const SimInstant end : {SimInstant::before_all(), SimInstant::never()}) {
    CHECK(grid.from(end) == end);
    CHECK(grid.upto(end) == end);
  }
}

TEST_CASE("cassandra brings its guard along where the monitor looks now and then") {
  auto scenario = monitor_stalled(95, 50);
  scenario.push.timers_first = true;
  const auto mistakes = [&](const char* pause, std::optional<Duration> check) {
    JudgedSetting setting = judged(
        "cassandra",
        {{"phi_convict_threshold", "1"}, {"fd_initial_value", "10ms"}, {"max_local_pause", pause}});
    setting.check_every = check;
    return counts(run(scenario, {setting}, kWarmUp), 0).mistakes;
  };
  // 2.3 mean gaps of 10 ms: due while the monitor sleeps.
  CHECK(mistakes("1s", ms(1)) == 1);
  CHECK(mistakes("20ms", ms(1)) == 0);
  CHECK(mistakes("20ms", std::nullopt) == 1);
}

TEST_CASE("a monitor's clock that drifts by rho makes a timeout T wrong by rho T") {
  auto scenario = tiny_pair(s(2));
  scenario.world.faults.scheduled_crashes.push_back({sender_of(scenario), ms(505), std::nullopt});
  for (const double ppm : {100'000., -100'000., 30.}) {
    world::ClockRule rule;
    rule.nodes = {monitor_of(scenario)};
    rule.drift_ppm = ppm;
    scenario.world.clocks = {rule};
    const Instants found = instants(scenario, {timeout("1s")}, kWarmUp, "suspect");
    REQUIRE(found.size() == 1);
    // The last beat comes at 501 ms. To the nanosecond: deadlines are whole ones on either clock.
    CHECK(found[0] == Approx(501 + 1000 / (1 + ppm * 1e-6)).margin(2e-6));
  }
}

TEST_CASE("a false alarm by a recorded stall is blamed on who stood still") {
  for (const bool is_sender : {true, false}) {
    auto scenario = tiny_pair(s(100));
    // Once in a second a heartbeat is 100 ms late, and those behind it by what is left of that.
    random::Distribution stalls;
    stalls.family = random::Family::empirical;
    for (std::int64_t i = 0; i < 100; ++i)
      stalls.values.push_back(std::max<std::int64_t>(0, 100 - 10 * i) * 1'000'000);
    world::LinkRule& link = scenario.world.default_link;
    link.stretches = world::Stretches{s(1), ms(10)};
    (is_sender ? link.stretches->sender_stalls : link.stretches->monitor_stalls) = stalls;
    const auto tally = run(scenario, {timeout("35ms")}, kWarmUp);
    const std::int64_t mistakes = counts(tally, 0).mistakes;
    CHECK(mistakes >= 90);  // one in each second; where two stretches meet it may be cut short
    CHECK(blamed(tally, is_sender ? qos::Cause::sender_stall : qos::Cause::monitor_stall) ==
          mistakes);
  }
}

TEST_CASE("a sender's clock that drifts stretches its intervals") {
  auto scenario = tiny_pair(s(10));
  world::ClockRule rule;
  rule.nodes = {sender_of(scenario)};
  rule.drift_ppm = -100'000;
  scenario.world.clocks = {rule};
  const auto tally = run(scenario, {timeout("10500us"), timeout("11500us")}, kWarmUp);
  std::int64_t heartbeats = 0;
  for (const auto& batch : tally.common) heartbeats += batch.heartbeats;
  CHECK(std::abs(heartbeats - 900) <= 1);  // one every 11.11 ms
  CHECK(counts(tally, 0).mistakes >= 899);
  CHECK(counts(tally, 1).mistakes == 0);
}

TEST_CASE("coarse timers send late and never early") {
  auto scenario = tiny_pair(ms(400));
  world::ClockRule rule;
  rule.nodes = {sender_of(scenario)};
  rule.granularity = ms(16);
  scenario.world.clocks = {rule};
  Instants sends;
  for (const double at : instants(scenario, {timeout("1h")}, kWarmUp, "send")) {
    if (at >= 90 && at <= 150) sends.push_back(at);
  }
  // Due at 90, 100 ... 150; the beats due at 100 and 110 are both due by 112: the last one goes.
  CHECK(sends == Instants{96, 112, 128, 144});
}

TEST_CASE("a step forwards makes a wall-clock timeout suspect, a step back blinds it") {
  auto scenario = tiny_pair(ms(400));
  scenario.world.faults.clock_steps.push_back(
      {{{monitor_of(scenario)}, "clock_step/monitor#0"}, once(95, 0), ms(100)});
  JudgedSetting wall = timeout("25ms");
  wall.wall_clock = true;
  const std::vector<JudgedSetting> settings{wall, timeout("25ms")};
  CHECK(instants(scenario, settings, kWarmUp, "suspect", 0) == Instants{95});
  CHECK(instants(scenario, settings, kWarmUp, "suspect", 1).empty());
  const auto tally = run(scenario, settings, kWarmUp);
  CHECK(blamed(tally, qos::Cause::clock) == 1);
  CHECK(counts(tally, 0).suspected_ns == ms(6).ns);  // up to the next beat
  scenario.world.faults.clock_steps.back().by = -ms(100);
  scenario.world.faults.scheduled_crashes.push_back({sender_of(scenario), ms(93), std::nullopt});
  CHECK(instants(scenario, settings, kWarmUp, "suspect", 0) == Instants{216});
  CHECK(instants(scenario, settings, kWarmUp, "suspect", 1) == Instants{116});
}

TEST_CASE("a gray failure is detected only if somebody happens to suspect at its end") {
  auto scenario = tiny_pair(ms(400));
  world::Faults& faults = scenario.world.faults;
  faults.gray_failures.push_back({{{sender_of(scenario)}, "gray_failure/worker#0"}, once(95, 100)});
  const auto missed = run(scenario, {timeout("25ms")}, kWarmUp);
  const auto sum = [](const qos::Tally& tally, auto member) {
    std::int64_t all = 0;
    for (const auto& batch : tally.rows[0].batches) all += static_cast<std::int64_t>(batch.*member);
    return all;
  };
  CHECK(sum(missed, &qos::RowBatch::gray_missed) == 1);
  CHECK(sum(missed, &qos::RowBatch::gray_detected) == 0);
  CHECK(both_up_ns(missed) == ms(300).ns);
  // A cut from 150 on: the last beat comes at 141, it is suspected at 166, 71 ms after the failure;
  // no mistake, for the service is dead.
  faults.scheduled_partitions.push_back(
      {{{sender_of(scenario)}, {monitor_of(scenario)}, world::Direction::both}, ms(150), ms(60)});
  const auto found = run(scenario, {timeout("25ms")}, kWarmUp);
  CHECK(sum(found, &qos::RowBatch::gray_detected) == 1);
  CHECK(sum(found, &qos::RowBatch::gray_detection_ns) == ms(71).ns);
  CHECK(counts(found, 0).mistakes == 0);
}

TEST_CASE(
    "a stall of the whole host is told from a stall of the sender, and several causes from one") {
  auto scenario = tiny_pair(ms(400));
  world::Faults& faults = scenario.world.faults;
  faults.scheduled_stalls.push_back({{sender_of(scenario)}, ms(95), ms(60), world::OnWake::send});
  CHECK(blamed(run(scenario, {timeout("25ms")}, kWarmUp), qos::Cause::sender_stall) == 1);
  faults.scheduled_stalls.back().whole_host = true;
  CHECK(blamed(run(scenario, {timeout("25ms")}, kWarmUp), qos::Cause::host_stall) == 1);
  // The beat of 90 is cut as well: due 25 ms after the one of 80.
  faults.scheduled_partitions.push_back(
      {{{sender_of(scenario)}, {monitor_of(scenario)}, world::Direction::both}, ms(85), ms(8)});
  CHECK(blamed(run(scenario, {timeout("25ms")}, kWarmUp), qos::Cause::combination) == 1);
}

TEST_CASE("an overloaded sender falls behind and is blamed for it") {
  auto scenario = tiny_pair(ms(400));
  // From 95 on each beat is later by 2 ms per ms: that of 100 leaves 10 ms late, and is due at 116.
  scenario.world.faults.overloads.push_back(
      {{{sender_of(scenario)}, "overload/worker#0"}, once(95, 30), 2, 0.5});
  const auto tally = run(scenario, {timeout("15ms")}, kWarmUp);
  CHECK(counts(tally, 0).mistakes > 0);
  CHECK(blamed(tally, qos::Cause::overload) == counts(tally, 0).mistakes);
}

TEST_CASE("an overloaded monitor takes heartbeats in late and is blamed for it") {
  auto scenario = tiny_pair(ms(400));
  scenario.world.faults.overloads.push_back(
      {{{monitor_of(scenario)}, "overload/monitor#0"}, once(95, 30), 2, 0.5});
  const auto tally = run(scenario, {timeout("15ms")}, kWarmUp);
  CHECK(counts(tally, 0).mistakes > 0);
  CHECK(blamed(tally, qos::Cause::overload) == counts(tally, 0).mistakes);
}

TEST_CASE("a crash ends the gray failure of its node: the new process serves") {
  auto scenario = tiny_pair(ms(400));
  scenario.world.faults.gray_failures.push_back(
      {{{sender_of(scenario)}, "gray_failure/worker#0"}, once(95, 100)});
  scenario.world.faults.scheduled_crashes.push_back({sender_of(scenario), ms(120), ms(30)});
  // Not from 95 to 150.
  CHECK(both_up_ns(run(scenario, {timeout("25ms")}, kWarmUp)) == ms(345).ns);
}

TEST_CASE("monitors look now and then, each at moments of its own") {
  auto scenario = tiny_pair(ms(400));
  scenario.world.cluster = world::Cluster({{"worker", 1}, {"monitor", 8}});
  scenario.push.from = scenario.world.cluster.find("worker");
  scenario.push.to = scenario.world.cluster.find("monitor");
  scenario.world.faults.scheduled_crashes.push_back({sender_of(scenario), ms(95), std::nullopt});
  JudgedSetting polled = timeout("25ms");
  polled.check_every = ms(100);
  const Instants looks = instants(scenario, {polled}, kWarmUp, "suspect");
  // The last beat comes at 91: due at 116, and seen within 100 ms.
  REQUIRE(looks.size() == 8);
  CHECK(looks.front() >= 116);
  CHECK(looks.back() < 216);
  CHECK(std::adjacent_find(looks.begin(), looks.end()) == looks.end());
}

TEST_CASE("a link that holds heartbeats up is blamed only where they come too late") {
  auto scenario = tiny_pair(ms(400));
  // The beats of 100, 110 and 120 leave at 125: 35 ms after the last arrival before them.
  scenario.world.faults.hold_ups.push_back(
      {{{sender_of(scenario)}, {monitor_of(scenario)}, world::Direction::a_to_b},
       "hold_up/worker>monitor#0",
       once(95, 30)});
  const auto tally = run(scenario, {timeout("35ms"), timeout("35000001ns")}, kWarmUp);
  CHECK(blamed(tally, qos::Cause::hold_up) == 1);
  CHECK(counts(tally, 0).mistakes == 1);
  CHECK(counts(tally, 1).mistakes == 0);
}

// A hold-up of length L that begins U before a heartbeat is due makes that one L - U late, U being
// uniform in an interval: a mistake if that is more than the timeout leaves. 4 standard errors, and
// one in a hundred for hold-ups that follow within an interval of another.
TEST_CASE("random hold-ups make as many mistakes as their lengths say") {
  auto scenario = tiny_pair(s(8000));
  world::HoldUp hold_up{{{sender_of(scenario)}, {monitor_of(scenario)}, world::Direction::a_to_b},
                        "hold_up/worker>monitor#0",
                        {}};
  hold_up.strikes.mean_time_between = s(1);
  hold_up.strikes.length = random::Distribution::constant(ms(20));
  hold_up.strikes.length.family = random::Family::exponential;
  scenario.world.faults.hold_ups.push_back(hold_up);
  const std::vector<double> left{5, 25, 50};
  const auto tally = run(scenario, {timeout("15ms"), timeout("35ms"), timeout("60ms")}, kWarmUp);
  for (std::size_t i = 0; i < left.size(); ++i) {
    const double share = std::exp(-left[i] / 20) * (1 - std::exp(-10. / 20)) * 20 / 10;
    const double expected = 8000 / 1.02 * share;
    const auto mistakes = static_cast<double>(counts(tally, i).mistakes);
    INFO(left[i] << " ms to spare: " << mistakes << " mistakes, expected " << expected);
    CHECK(std::abs(mistakes - expected) < 4 * std::sqrt(expected) + 0.01 * expected);
    CHECK(blamed(tally, qos::Cause::hold_up, i) == counts(tally, i).mistakes);
  }
}

TEST_CASE("pairs and lives of a monitor draw election timeouts of their own") {
  auto scenario = push_world(8, ms(100), random::Distribution::constant(ms(1)), 0, s(30));
  scenario.push.phase = protocol::Phase::synchronised;
  for (const NodeId node : scenario.push.from)
    scenario.world.faults.scheduled_crashes.push_back({node, ms(10'050), std::nullopt});
  const JudgedSetting setting =
      judged("election_timer", {{"election_timeout", "1s"}, {"heartbeat_interval", "10ms"}});
  Instants found = instants(scenario, {setting}, s(1), "suspect");
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  // Eight draws of 100 ticks: the same one twice is likely once, all the same is not.
  CHECK(found.size() >= 5);
}

}  // namespace flatline::sim
