// Gossiped counters against the analysis of van Renesse, Minsky and Hayden (1998).

#include "flatline/protocol/gossip.hpp"

#include <cmath>
#include <vector>

#include "support/catch.hpp"
#include "support/teams.hpp"

using namespace flatline;
using namespace flatline::test;
using protocol::GossipSettings;

namespace {

/// How many rounds it takes until all others know what one has heard from a member that died then.
/// In each round everybody tells one other at random.
struct Spreading {
  double mean = 0, deviation = 0;
};

Spreading rounds_until_all_know(std::size_t members) {
  const std::size_t live = members - 1;
  std::vector<double> knowing(live + 1);
  knowing[1] = 1;
  double mean = 0, squares = 0;
  for (int round = 1; knowing[live] < 1 - 1e-12; ++round) {
    const double before = knowing[live];
    std::vector<double> next(live + 1);
    for (std::size_t tellers = 1; tellers <= live; ++tellers) {
      // One after the other tells somebody, who may know already or be the dead one.
      std::vector<double> reached(live + 1);
      reached[tellers] = knowing[tellers];
      for (std::size_t each = 0; each < tellers; ++each) {
        for (std::size_t k = live; k-- > tellers;) {
          const double news = static_cast<double>(live - k) / static_cast<double>(members - 1);
          reached[k + 1] += reached[k] * news;
          reached[k] *= 1 - news;
        }
      }
      for (std::size_t k = tellers; k <= live; ++k) next[k] += reached[k];
    }
    knowing = next;
    mean += round * (knowing[live] - before);
    squares += double{1} * round * round * (knowing[live] - before);
  }
  return {mean, std::sqrt(squares - mean * mean)};
}

}  // namespace

TEST_CASE("gossip: the last knows of a crash after as many rounds as the analysis says", "[slow]") {
  constexpr std::int64_t kCrashes = 600;
  for (const std::uint32_t members : {10u, 50u}) {
    INFO(members);
    GossipSettings settings;
    settings.fail_after = seconds(60);
    settings.phase = protocol::Phase::synchronised;
    scenario::Scenario scenario = team_world(settings, members, 0, minutes(3) * kCrashes);
    for (std::int64_t i = 0; i < kCrashes; ++i) {
      world::ScheduledCrash crash;
      crash.node = scenario.push.from[static_cast<std::size_t>(i) % members];
      crash.at = minutes(3) * i + milliseconds(500);
      crash.recover_after = minutes(2);
      scenario.world.faults.scheduled_crashes.push_back(crash);
    }
    const Spreading rounds = rounds_until_all_know(members);
    // The crash comes half a round after the last word, and who looks once a round sees that the
    // time is over in the round after.
    const double all = TeamRun(scenario).value(TeamRun::kAll, "detection_time_mean_s");
    CHECK(std::abs(all - 60.5 - rounds.mean) < 4 * rounds.deviation / std::sqrt(kCrashes));
  }
}

TEST_CASE("gossip: who waits as long as the paper says errs no more often than it says", "[slow]") {
  struct Case {
    Duration fail_after;  // in rounds of a second, for 50 members
    double mistake;       // the most for one count of one member
  };
  const auto mistakes = [](Duration fail_after) {
    GossipSettings settings;
    settings.fail_after = fail_after;
    const scenario::Scenario scenario = team_world(settings, 50, 0, hours(4));
    return TeamRun(scenario).value(TeamRun::kFirst, "mistakes") /
           (50 * scenario.duration.seconds());
  };
  for (const Case& each : {Case{milliseconds(15'900), 0.1}, Case{milliseconds(20'900), 1e-3}}) {
    INFO(each.mistake);
    CHECK(mistakes(each.fail_after) <= each.mistake);
    // The paper is careful, but a third of the time is too short.
    CHECK(mistakes(each.fail_after / 3) > each.mistake);
  }
}
