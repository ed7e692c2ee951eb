// Members that watch each other and vote: what the sources of Redis Cluster 7.4 and of Orleans say
// about a member that falls silent.

#include <map>

#include "flatline/protocol/quorum.hpp"
#include "support/overheard.hpp"
#include "support/teams.hpp"
#include "trials.hpp"

using namespace flatline;
using namespace flatline::test;
using protocol::Belief;
using protocol::Fact;
using protocol::QuorumSettings;

namespace {

constexpr Duration kVotersCrashEvery = minutes(5);

/// Seconds from each crash to the first who suspected the member, held it dead, and acted.
struct Firsts {
  std::vector<double> suspected, dead, acted;
};

Firsts firsts_of(QuorumSettings::Product product) {
  QuorumSettings settings;
  settings.product = product;
  scenario::Scenario scenario = team_world(protocol::MemberlistSettings(), 9, 0, hours(20));
  settings.monitors = settings.of = scenario.push.from;
  settings.gather_members();
  crash_in_turn(scenario, kVotersCrashEvery);
  const std::vector<Announcement> log = overhear(scenario, settings);
  Firsts firsts;
  for (const world::ScheduledCrash& crash : scenario.world.faults.scheduled_crashes) {
    const auto first = [&](auto&& is_it) {
      const auto found = std::find_if(log.begin(), log.end(), [&](const Announcement& each) {
        return each.at.ns > crash.at.ns && each.fact.about == crash.node && is_it(each.fact);
      });
      REQUIRE(found != log.end());
      return Duration{found->at.ns - crash.at.ns}.seconds();
    };
    const auto believes = [](Belief belief) {
      return [=](const Fact& f) { return f.kind == Fact::Kind::believes && f.belief == belief; };
    };
    firsts.suspected.push_back(first(believes(Belief::suspect)));
    firsts.dead.push_back(first(believes(Belief::dead)));
    firsts.acted.push_back(
        first([](const Fact& f) { return f.kind == Fact::Kind::acted && f.holds; }));
  }
  return firsts;
}

void check_between(const std::vector<double>& times, double low, double high) {
  CHECK(*std::min_element(times.begin(), times.end()) >= low);
  CHECK(*std::max_element(times.begin(), times.end()) <= high);
}

}  // namespace

TEST_CASE("redis cluster: PFAIL after T to 1.5 T, FAIL up to T / 2 later, then an election",
          "[slow]") {
  const Firsts firsts = firsts_of(QuorumSettings::Product::redis_cluster);
  // T is 15 s, looked at ten times a second.
  check_between(firsts.suspected, 15, 22.7);
  check_between(firsts.dead, 15, 30.2);
  std::size_t late = 0;
  for (std::size_t i = 0; i < firsts.dead.size(); ++i) {
    if (firsts.dead[i] - firsts.suspected[i] > 7.7) ++late;
    // 500 ms, up to as much at random, and the next look.
    CHECK(firsts.acted[i] - firsts.dead[i] >= 0.5);
    CHECK(firsts.acted[i] - firsts.dead[i] <= 1.1);
  }
  // The others suspect it up to T / 2 after the first, and their news may need some pings more.
  CHECK(late * 100 <= firsts.dead.size());
}

TEST_CASE("orleans: two of those that probe a silo miss three answers after 15 to 20 s") {
  const Firsts firsts = firsts_of(QuorumSettings::Product::orleans);
  check_between(firsts.suspected, 15, 20);
  check_between(firsts.dead, 15, 20);
  CHECK(firsts.acted == firsts.dead);
}
