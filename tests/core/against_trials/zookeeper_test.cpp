// Apache ZooKeeper 3.8.0 (tests/data/trials/zookeeper.json.gz): how long a session outlives a
// client that was killed.

#include <map>
#include <memory>
#include <utility>

#include "flatline/protocol/session.hpp"
#include "support/overheard.hpp"
#include "support/worlds.hpp"
#include "trials.hpp"

using namespace flatline;
using namespace flatline::test;
using golden::Json;
using protocol::SessionSettings;

namespace {

/// From each crash of a client until the leader ends its session, in seconds.
std::vector<double> ends_of_sessions(SessionSettings settings, std::uint32_t servers) {
  constexpr std::int64_t kCrashes = 1500;
  constexpr std::uint32_t kClients = 20;
  scenario::Scenario scenario;
  scenario.name = "test";
  scenario.seed = 20080601;
  scenario.duration = minutes(1) * (kCrashes + 1);
  scenario.world.cluster = world::Cluster({{"app", kClients}, {"zk", servers}});
  scenario.world.default_link.delay = random::Distribution::constant(microseconds(100));
  settings.watched = scenario.world.cluster.find("app");
  settings.servers = scenario.world.cluster.find("zk");
  settings.gather_members();
  std::vector<Duration> crashes;
  for (std::int64_t i = 1; i <= kCrashes; ++i) {
    world::ScheduledCrash crash;
    crash.node = settings.watched[static_cast<std::size_t>(i % kClients)];
    // Multiples of the golden ratio leave the smallest gaps.
    crash.at = minutes(1) * i + Duration{i * 618'033'989 % 10'000'000'000};
    crash.recover_after = seconds(30);
    crashes.push_back(crash.at);
    scenario.world.faults.scheduled_crashes.push_back(crash);
  }
  const auto overheard = std::make_shared<Overheard>(std::make_shared<SessionSettings>(settings));
  scenario.push.from = scenario.push.to = settings.members;
  scenario.push.interval = settings.pace();
  scenario.team = overheard;
  sim::JudgedSetting verdicts;
  verdicts.info = &overheard->verdicts();
  run(scenario, {verdicts}, Duration{});

  std::vector<double> out;
  for (const Announcement& each : overheard->heard()) {
    if (each.fact.kind != protocol::Fact::Kind::acted || !each.fact.holds) continue;
    // One crash a minute.
    const Duration crash = crashes.at(static_cast<std::size_t>(each.at.ns / minutes(1).ns - 1));
    out.push_back((each.at - LocalInstant{crash.ns}).seconds());
  }
  CHECK(out.size() == crashes.size());
  return out;
}

}  // namespace

TEST_CASE("ZooKeeper: a session outlives its client as long as it did there", "[slow]") {
  std::map<std::pair<int, int>, std::vector<double>> real;
  const Json all = golden::load("trials/zookeeper.json.gz");
  for (const Json& trial : all.at("trials")) {
    // The machine was shared, and stalled now and then.
    if (trial.at("cpu_stall_max_ms") > 250) continue;
    real[{trial.at("tick_ms"), trial.at("timeout_ms")}].push_back(
        trial.at("detect_ms").get<double>() / 1000);
  }
  CHECK(real.size() == 6);
  for (const auto& [setting, times] : real) {
    INFO(setting.first << " " << setting.second << " " << times.size());
    SessionSettings settings;
    settings.tick = milliseconds(setting.first);
    settings.timeout = milliseconds(setting.second);
    // Sessions of one trial were opened together, so that 80 of them know less than 80 alone.
    golden::check_times(golden::times_of(ends_of_sessions(settings, 1)), golden::times_of(times),
                        0.1);
  }
}

TEST_CASE("ZooKeeper: who is connected to a follower keeps the session up to a tick longer",
          "[slow]") {
  SessionSettings settings;
  settings.timeout = seconds(6);
  const golden::Times alone = golden::times_of(ends_of_sessions(settings, 1));
  const golden::Times many = golden::times_of(ends_of_sessions(settings, 5));
  // Four of five clients are, and of these at most half keep it for a tick longer.
  CHECK(many.mean > alone.mean);
  CHECK(many.mean < alone.mean + 0.8 * 0.5 * settings.tick.seconds() + 0.02);
}
