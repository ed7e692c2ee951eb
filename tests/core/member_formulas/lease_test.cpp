// Leases against their closed forms.

#include "oracle/lease.hpp"

#include "support/catch.hpp"
#include "support/leases.hpp"

namespace flatline {

using protocol::LeaseSettings;
using test::Service;

TEST_CASE("a crash leaves a lease without a holder for as long as computed") {
  LeaseSettings lease;
  lease.ttl = seconds(10);
  lease.renew_every = seconds(3);
  scenario::Scenario scenario = test::lease_world(lease, 2, 1, hours(40));
  // Both in turn, so that each crash may strike the holder.
  for (std::int64_t i = 0; i < 2400; ++i) {
    world::ScheduledCrash crash;
    crash.node = scenario.push.from[static_cast<std::size_t>(i % 2)];
    crash.at = minutes(1) * i + seconds(20) + Duration{i * 618'033'989 % 10'000'000'000};
    crash.recover_after = seconds(25);
    scenario.world.faults.scheduled_crashes.push_back(crash);
  }
  const std::vector<Service> services = test::services(scenario);
  double sum = 0, most = 0, least = 100;
  for (std::size_t i = 1; i < services.size(); ++i) {
    const double gap = services[i].begin - services[i - 1].end;
    sum += gap;
    most = std::max(most, gap);
    least = std::min(least, gap);
  }
  const auto crashes = static_cast<double>(services.size() - 1);
  const oracle::Vacancy vacancy = oracle::vacancy_after_crash(10, 3, 0.002, 0);
  // The other asks every 3 s at any moment of them, and has its answer after a round trip.
  CHECK(crashes > 1000);
  CHECK(sum / crashes == Approx(vacancy.mean + 1.5 + 0.001).epsilon(0.02));
  CHECK(least >= vacancy.least);
  CHECK(most <= vacancy.most + 3.002);
}

TEST_CASE("lost messages cost a holder that lives its lease as often as computed") {
  LeaseSettings lease;
  lease.ttl = seconds(10);
  lease.renew_every = seconds(3);
  scenario::Scenario scenario = test::lease_world(lease, 1, 1, hours(100));
  scenario.world.default_link.loss = world::Loss{0.1, std::nullopt};
  const auto lost = static_cast<double>(test::services(scenario).size() - 1);
  const double expected =
      360'000 * oracle::needless_losses(lease.holding().seconds(), 3, 0.002, 0.1);
  // Some 670, of which chance moves 4 %.
  CHECK(lost == Approx(expected).epsilon(0.12));
}

namespace {

// client-go's defaults, and one candidate or two.
scenario::Scenario candidates(std::uint32_t count) {
  LeaseSettings lease;
  lease.product = LeaseSettings::Product::client_go;
  lease.ttl = seconds(15);
  lease.give_up_after = seconds(10);
  lease.renew_every = seconds(2);
  return test::lease_world(lease, count, 1, minutes(3));
}

std::vector<Service> with_stall(scenario::Scenario scenario, NodeId node, Duration length) {
  world::ScheduledStall stall;
  stall.nodes = {node};
  stall.at = minutes(1);
  stall.length = length;
  scenario.world.faults.scheduled_stalls.push_back(stall);
  return test::services(scenario);
}

}  // namespace

TEST_CASE("with client_go, the ttl decides a pause of the leader") {
  const NodeId leader = test::services(candidates(2)).front().by;
  CHECK(with_stall(candidates(2), leader, milliseconds(12'900)).size() == 1);
  const std::vector<Service> services = with_stall(candidates(2), leader, seconds(30));
  REQUIRE(services.size() == 2);
  CHECK(services[1].begin > 60 + 15 - 2);
  CHECK(services[1].begin < 60 + 15 + 2 * 4.4);
  // It serves on for a whole deadline after it wakes.
  CHECK(services[0].end == Approx(60 + 30 + 10));
}

TEST_CASE("with client_go, the deadline decides a pause of the server") {
  const NodeId server = candidates(1).world.cluster.find("store").front();
  CHECK(with_stall(candidates(1), server, milliseconds(9'900)).size() == 1);
  const std::vector<Service> services = with_stall(candidates(1), server, milliseconds(12'100));
  REQUIRE(services.size() == 2);
  CHECK(services[0].end >= 60 + 10);
  CHECK(services[0].end <= 60 + 12);
  // After its restart it is a stranger to its own record.
  CHECK(services[1].begin >= services[0].end + 15);
}

}  // namespace flatline
