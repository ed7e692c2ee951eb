// Evictions as Kubernetes 1.32 makes them: kubelets renew their lease every 10 to 10.4 s, the
// controller looks every 5 s, waits 50 s, and 5 minutes more before anything moves.

#include "flatline/protocol/controller.hpp"

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "support/catch.hpp"
#include "support/overheard.hpp"

namespace flatline::sim {
namespace {

using protocol::ControllerSettings;
using protocol::Fact;
using test::Announcement;

struct Kubernetes {
  explicit Kubernetes(std::uint32_t nodes, std::int64_t zone = 0) {
    scenario.seed = 132;
    scenario.duration = minutes(60);
    scenario.world.cluster = world::Cluster({{"node", nodes}, {"master", 1}});
    scenario.world.default_link.delay = random::Distribution::constant(milliseconds(1));
    settings.controller = scenario.world.cluster.find("master");
    settings.watched = scenario.world.cluster.find("node");
    settings.gather_members();
    settings.jitter = 0.04;
    settings.evict = protocol::Eviction();
    settings.evict->zone = zone;
  }
  void crash(std::uint32_t node, Duration at) {
    world::ScheduledCrash crash;
    crash.node = {node};
    crash.at = at;
    scenario.world.faults.scheduled_crashes.push_back(crash);
  }

  /// When each node was first held dead, or evicted, in seconds.
  [[nodiscard]] std::map<std::uint32_t, double> times(Fact::Kind kind) const {
    std::map<std::uint32_t, double> times;
    for (const Announcement& each : test::overhear(scenario, settings)) {
      const bool is_bad =
          kind == Fact::Kind::acted ? each.fact.holds : each.fact.belief == protocol::Belief::dead;
      if (each.fact.kind == kind && is_bad)
        times.emplace(each.fact.about.value, Duration{each.at.ns}.seconds());
    }
    return times;
  }

  scenario::Scenario scenario;
  ControllerSettings settings;
};

}  // namespace

TEST_CASE("controller: a dead node is lost after 40 to 60 s, and evicted 5 minutes later") {
  Kubernetes cluster(200);
  cluster.settings.evict->rate = 1000;
  for (std::uint32_t i = 0; i < 100; ++i) cluster.crash(i, minutes(10) + milliseconds(7070) * i);
  const auto dead = cluster.times(Fact::Kind::believes), evicted = cluster.times(Fact::Kind::acted);
  REQUIRE(dead.size() == 100);
  REQUIRE(evicted.size() == 100);
  for (const auto& [node, at] : dead) {
    const double after = at - 600 - 7.07 * node;
    CHECK(after > 39.6);
    CHECK(after < 60);
    // The next look begins it, and one after the other has its turn, ten a second at most.
    CHECK(evicted.at(node) - at > 305 - 0.001);
    CHECK(evicted.at(node) - at < 305.5);
  }
}

TEST_CASE("controller: one node after the other is evicted") {
  Kubernetes cluster(60);
  for (std::uint32_t i = 0; i < 10; ++i) cluster.crash(i, minutes(10));
  std::vector<double> times;
  for (const auto& [node, at] : cluster.times(Fact::Kind::acted)) times.push_back(at);
  std::sort(times.begin(), times.end());
  REQUIRE(times.size() == 10);
  // 0.1 a second, on a grid of 100 ms.
  for (std::size_t i = 1; i < times.size(); ++i)
    CHECK(std::abs(times[i] - times[i - 1] - 10) < 0.11);
}

TEST_CASE("controller: a zone with many dead nodes is spared if it is small") {
  for (const std::uint32_t size : {40u, 60u}) {
    INFO(size);
    Kubernetes cluster(2 * size, size);
    const std::uint32_t dead = size * 6 / 10;
    for (std::uint32_t i = 0; i < dead; ++i) cluster.crash(i, minutes(10));
    CHECK(cluster.times(Fact::Kind::believes).size() == dead);
    const auto evicted = cluster.times(Fact::Kind::acted);
    // A hundredth a second, from about 11 minutes to 55: some may go before the zone is judged.
    if (size == 40) CHECK(evicted.size() <= 1);
    if (size == 60) CHECK(evicted.size() >= 25);
    if (size == 60) CHECK(evicted.size() <= 28);
  }
}

TEST_CASE("controller: nobody is evicted where all nodes are dead") {
  Kubernetes cluster(60, 20);
  for (std::uint32_t i = 0; i < 60; ++i) cluster.crash(i, minutes(10));
  CHECK(cluster.times(Fact::Kind::believes).size() == 60);
  CHECK(cluster.times(Fact::Kind::acted).empty());
}

// Rates of node_lifecycle_controller.go: 0.1 a second in a zone that is down as in a healthy one,
// 0.01 where at least 55 % of more than 50 nodes are, none where all zones are down.
TEST_CASE("controller: three zones, one down, one at 60 %, then all down") {
  constexpr std::uint32_t kZone = 60;
  Kubernetes cluster(3 * kZone, kZone);
  for (std::uint32_t i = 0; i < kZone; ++i) cluster.crash(i, minutes(10));
  for (std::uint32_t i = 0; i < 36; ++i) cluster.crash(kZone + i, minutes(10));
  const double all_down = 40 * 60;
  for (std::uint32_t i = kZone + 36; i < 3 * kZone; ++i) cluster.crash(i, minutes(40));
  std::vector<std::vector<double>> zones(3);
  for (const auto& [node, at] : cluster.times(Fact::Kind::acted)) zones[node / kZone].push_back(at);
  for (auto& times : zones) std::sort(times.begin(), times.end());

  REQUIRE(zones[0].size() == kZone);
  // On a grid of 100 ms. Both zones are found dead in three looks: until then rates change, and
  // with each change the wait begins anew.
  for (std::size_t i = 3; i < kZone; ++i)
    CHECK(std::abs(zones[0][i] - zones[0][i - 1] - 10) < 0.11);
  REQUIRE(zones[1].size() >= 12);
  for (std::size_t i = 3; i < zones[1].size(); ++i)
    CHECK(std::abs(zones[1][i] - zones[1][i - 1] - 100) < 0.11);
  CHECK(zones[1].size() <= 18);
  // When the last node is found dead, after a minute at most, the taints are taken back.
  CHECK(zones[1].back() < all_down + 60);
  CHECK(zones[2].empty());
}

TEST_CASE(
    "controller: a timeline tells of all nodes on which it acts, and of copies to their end") {
  Kubernetes cluster(12);
  cluster.settings.evict.reset();
  cluster.settings.copy = protocol::Copying{1000, 10, 100, minutes(2), 0, 1};
  cluster.crash(9, minutes(10));
  scenario::Scenario& scenario = cluster.scenario;
  scenario.team = std::make_shared<ControllerSettings>(cluster.settings);
  scenario.push.from = scenario.push.to = cluster.settings.members;
  scenario.push.interval = cluster.settings.interval;
  const PreparedWorld world(scenario, minutes(1));
  JudgedSetting verdicts;
  verdicts.info = &scenario.team->verdicts();
  std::map<std::string, Duration> of_the_dead;
  Duration last_heartbeat{};
  for (const TimelineEntry& each : record_timeline(world, {verdicts}, {0, 0, 2}, minutes(2), 10'000,
                                                   SimInstant{minutes(9).ns})) {
    if (each.monitored == NodeId{9}) of_the_dead.emplace(each.event, Duration{each.at.ns});
    if (std::string_view(each.event) == "send") {
      last_heartbeat = Duration{each.at.ns};
      CHECK(each.monitored.value < 2);
    }
  }
  CHECK(last_heartbeat < minutes(11));
  CHECK(of_the_dead["crash"] == minutes(10));
  CHECK(of_the_dead["suspect"] > minutes(10) + seconds(39));
  CHECK(of_the_dead["copy"] >= of_the_dead["suspect"] + minutes(2));
  CHECK(of_the_dead["copied"] > of_the_dead["copy"]);
}

}  // namespace flatline::sim
