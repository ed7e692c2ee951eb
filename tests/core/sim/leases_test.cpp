// Leases in worlds with every trouble that they should stand.

#include "support/leases.hpp"

#include "support/catch.hpp"
#include "support/random_worlds.hpp"

namespace flatline::sim {
namespace {

using protocol::LeaseSettings;
using test::Dice;
using test::Service;

constexpr std::uint64_t kLeaseWorlds = 300;
constexpr double kDriftPpm = 1000;      // as far as the default of give_up_after allows
constexpr double kClockReading = 1e-6;  // seconds: what is lost in counting back to true time

void add_faults(scenario::Scenario& scenario, Dice& dice) {
  world::Faults& faults = scenario.world.faults;
  const std::size_t nodes = scenario.push.from.size();
  const auto moment = [&] {
    return Duration{
        static_cast<std::int64_t>(dice.below(static_cast<std::uint64_t>(scenario.duration.ns)))};
  };
  for (const NodeId node : scenario.push.from) {
    for (std::uint64_t i = dice.below(4); i > 0; --i)
      faults.scheduled_stalls.push_back({{node}, moment(), dice.tenths(seconds(10), 1, 30)});
    if (!dice.one_in(3)) continue;
    world::ScheduledCrash crash;
    crash.node = node;
    crash.at = moment();
    crash.recover_after = dice.tenths(seconds(10), 1, 30);
    faults.scheduled_crashes.push_back(crash);
  }
  for (std::uint64_t i = dice.below(4); i > 0; --i) {
    world::ScheduledPartition cut;
    cut.sides.a = {scenario.push.from[dice.below(nodes)]};
    cut.sides.b = scenario.push.from;
    std::erase(cut.sides.b, cut.sides.a.front());
    cut.at = moment();
    cut.length = dice.tenths(seconds(10), 1, 40);
    faults.scheduled_partitions.push_back(cut);
  }
  for (const NodeId node : scenario.push.from) {
    world::ClockRule rule;
    rule.nodes = {node};
    rule.drift_ppm = dice.one_in(2) ? kDriftPpm : -kDriftPpm;
    scenario.world.clocks.push_back(rule);
  }
}

scenario::Scenario random_lease(std::uint64_t seed, LeaseSettings lease) {
  Dice dice(seed);
  lease.ttl = seconds(10);
  if (dice.one_in(2)) lease.renew_every = dice.tenths(seconds(1), 3, 40);
  const auto holders = static_cast<std::uint32_t>(2 + dice.below(4));
  const auto grantors = static_cast<std::uint32_t>(1 + dice.below(5));
  scenario::Scenario scenario = test::lease_world(lease, holders, grantors, minutes(10));
  scenario.seed = seed;
  world::LinkRule& link = scenario.world.default_link;
  link.delay = test::exponential(dice.tenths(milliseconds(100), 1, 30));
  link.loss = world::Loss{0.1 * static_cast<double>(dice.below(4)), std::nullopt};
  if (dice.one_in(3)) link.duplicate = 0.3;
  add_faults(scenario, dice);
  return scenario;
}

/// In how many of the worlds two served at once, and the share of time in which anybody did.
struct Outcome {
  int overlaps = 0;
  double served = 0;
};
Outcome outcome_of(const LeaseSettings& lease, std::uint64_t worlds) {
  Outcome out;
  for (std::uint64_t seed = 1; seed <= worlds; ++seed) {
    const scenario::Scenario scenario = random_lease(seed, lease);
    const std::vector<Service> services = test::services(scenario);
    if (test::longest_overlap(scenario, services) > kClockReading) ++out.overlaps;
    for (const Service& each : services)
      out.served +=
          (each.end - each.begin) / scenario.duration.seconds() / static_cast<double>(worlds);
  }
  return out;
}

}  // namespace

TEST_CASE("two never hold a lease at once while their clocks keep within what it allows",
          "[slow]") {
  const Outcome outcome = outcome_of({}, kLeaseWorlds);
  CHECK(outcome.overlaps == 0);
  // Else it would be easy.
  CHECK(outcome.served > 0.5);

  LeaseSettings told;
  told.tells_when_free = true;
  const Outcome sooner = outcome_of(told, kLeaseWorlds);
  CHECK(sooner.overlaps == 0);
  CHECK(sooner.served > outcome.served);
  told.promotion = seconds(2);
  const Outcome later = outcome_of(told, kLeaseWorlds);
  CHECK(later.overlaps == 0);
  CHECK(later.served < sooner.served);
}

TEST_CASE("a holder that is cut off from the grantors loses its lease by the partition") {
  LeaseSettings lease;
  lease.ttl = seconds(10);
  scenario::Scenario scenario = test::lease_world(lease, 2, 1, minutes(30));
  for (const NodeId holder : {scenario.push.from[0], scenario.push.from[1]}) {
    world::ScheduledPartition cut;
    cut.sides = {{holder}, {scenario.push.from[2]}};
    cut.at = minutes(10) * (holder.value + 1);
    cut.length = seconds(30);
    scenario.world.faults.scheduled_partitions.push_back(cut);
  }
  JudgedSetting verdicts;
  verdicts.info = &scenario.team->verdicts();
  const qos::Tally tally = test::run(scenario, {verdicts}, Duration{});
  const auto count = [&](std::string_view name) {
    return test::measured(tally, static_cast<std::size_t>(State::replaced), scenario, name).mean;
  };
  CHECK(count("mistakes").value_or(0) >= 1);
  CHECK(count("mistakes_by_partition") == count("mistakes"));
}

TEST_CASE("who takes over a lease has a higher number than all before", "[slow]") {
  for (std::uint64_t seed = 1; seed <= kLeaseWorlds; ++seed) {
    std::vector<Service> services = test::services(random_lease(seed, {}));
    std::sort(services.begin(), services.end(),
              [](const Service& a, const Service& b) { return a.begin < b.begin; });
    for (std::size_t i = 1; i < services.size(); ++i) {
      // Who stopped may find that its last renewal was granted after all.
      const bool goes_on = services[i].by == services[i - 1].by;
      INFO(seed << " " << services[i].begin);
      CHECK(services[i].term + (goes_on ? 1 : 0) > services[i - 1].term);
    }
  }
}

TEST_CASE("a holder that counts too long is caught, and a grantor that forgets") {
  LeaseSettings careless;
  careless.give_up_after = seconds(13);
  CHECK(outcome_of(careless, 100).overlaps > 10);
  LeaseSettings forgetful;
  forgetful.after_restart = LeaseSettings::AfterRestart::forgets;
  CHECK(outcome_of(forgetful, 100).overlaps > 0);
}

}  // namespace flatline::sim
