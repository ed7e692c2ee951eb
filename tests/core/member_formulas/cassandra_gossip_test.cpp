// Cassandra's gossip against a few lines that spread a rumour round by round.

#include <cmath>
#include <numeric>
#include <vector>

#include "flatline/protocol/gossip.hpp"
#include "support/catch.hpp"
#include "support/random_worlds.hpp"

using namespace flatline;
using namespace flatline::test;

namespace {

/// Everybody turns to one other at the same moment, and both then know what either knew before.
/// First comes the answer of who was asked, then what those tell who ask. Who is down asks nobody
/// and answers nobody. Returns how often somebody heard what was new.
int spread(std::vector<int>& known, Dice& dice, int down = -1) {
  const std::vector<int> before = known;
  const int members = static_cast<int>(known.size());
  std::vector<std::pair<std::size_t, std::size_t>> answers, tales;  // from whom, to whom
  for (int one = 0; one < members; ++one) {
    int other = static_cast<int>(dice.below(static_cast<std::uint64_t>(members - 1)));
    other += other >= one ? 1 : 0;
    if (one == down || other == down) continue;
    answers.emplace_back(other, one);
    tales.emplace_back(one, other);
  }
  int heard = 0;
  for (const auto* messages : {&answers, &tales}) {
    for (const auto& [from, to] : *messages) {
      if (before[from] <= known[to]) continue;
      known[to] = before[from];
      ++heard;
    }
  }
  return heard;
}

struct Moments {
  double sum = 0, squares = 0, n = 0;
  void add(double value) {
    sum += value;
    squares += value * value;
    n += 1;
  }
  [[nodiscard]] double mean() const { return sum / n; }
  [[nodiscard]] double deviation() const { return std::sqrt(squares / n - mean() * mean()); }
};

/// After how many rounds the others hear of a heartbeat: each of them, and the last one.
struct Rumour {
  Moments each, last;
};

/// `dies`: the member whose heartbeat it is crashes after the first round.
Rumour rounds_until_known(std::size_t members, bool dies) {
  Dice dice(members);
  Rumour rounds;
  for (int rumour = 0; rumour < 20'000; ++rumour) {
    std::vector<int> known(members);
    known[0] = 1;
    double sum = 0;
    for (int round = 0;; ++round) {
      const auto before = std::accumulate(known.begin(), known.end(), 0);
      spread(known, dice, dies && round > 0 ? 0 : -1);
      const auto after = std::accumulate(known.begin(), known.end(), 0);
      sum += round * (after - before);
      if (after < static_cast<int>(members)) continue;
      rounds.last.add(round);
      break;
    }
    rounds.each.add(sum / static_cast<double>(members - 1));
  }
  return rounds;
}

/// All have their rounds at the same moments, and messages take a millisecond.
scenario::Scenario rounds_together(std::uint32_t members, Duration duration) {
  scenario::Scenario scenario =
      push_world(members, seconds(1), random::Distribution::constant(milliseconds(1)), 0, duration);
  protocol::GossipSettings gossip;
  gossip.style = protocol::GossipStyle::cassandra;
  gossip.phase = protocol::Phase::synchronised;
  gossip.members = scenario.world.cluster.find("worker");
  scenario.push = gossip.pushes().value();
  return scenario;
}

constexpr double kTimeout = 20;
const std::vector<sim::JudgedSetting> kDetector{judged("fixed_timeout", {{"timeout", "20s"}})};
constexpr std::size_t kSuspected = 0, kFirst = 1, kAll = 3;
// News takes two or three milliseconds: there and back, or there once more.
constexpr double kOnWay = 0.003;

}  // namespace

TEST_CASE("Cassandra's gossip: all hear of a heartbeat after as many rounds as a rumour takes",
          "[slow]") {
  for (const std::uint32_t members : {5u, 40u}) {
    INFO(members);
    const scenario::Scenario scenario = rounds_together(members, hours(2));
    const qos::Tally tally = run(scenario, kDetector, seconds(60));
    const auto after = [&](std::size_t row) {
      return measured(tally, row, scenario, "detection_time_mean_s").mean.value() - kTimeout;
    };
    const Rumour rounds = rounds_until_known(members, false);
    // A crash comes half a round after the last heartbeat, on average. All members' heartbeats of
    // one round take the same ways, so each round counts once.
    const double of_rounds = 1 / std::sqrt(scenario.duration.seconds());
    CHECK(std::abs(after(kSuspected) + 0.5 - rounds.each.mean()) <
          4 * rounds.each.deviation() * of_rounds + kOnWay);
    CHECK(std::abs(after(kAll) + 0.5 - rounds.last.mean()) <
          4 * rounds.last.deviation() * of_rounds + kOnWay);
    // Somebody is told at once.
    CHECK(std::abs(after(kFirst) + 0.5) < kOnWay);
  }
}

TEST_CASE(
    "Cassandra's gossip: crashes that happen are noticed when the rumour of the last one ends",
    "[slow]") {
  constexpr std::int64_t kCrashes = 500;
  constexpr std::uint32_t kMembers = 20;
  scenario::Scenario scenario = rounds_together(kMembers, minutes(3) * kCrashes);
  for (std::int64_t i = 0; i < kCrashes; ++i) {
    world::ScheduledCrash crash;
    crash.node = scenario.push.from[static_cast<std::size_t>(i) % kMembers];
    crash.at = minutes(3) * i + seconds(60) + milliseconds(500);
    // Back in time for a round of all.
    crash.recover_after = seconds(60) + milliseconds(500);
    scenario.world.faults.scheduled_crashes.push_back(crash);
  }
  const qos::Tally tally = run(scenario, kDetector, seconds(60));
  const Rumour rounds = rounds_until_known(kMembers, true);
  const auto after = [&](std::size_t row) {
    return measured(tally, row, scenario, "crash_detection_time_mean_s").mean.value() - kTimeout;
  };
  CHECK(std::abs(after(kSuspected) + 0.5 - rounds.each.mean()) <
        4 * rounds.each.deviation() / std::sqrt(kCrashes) + kOnWay);
  CHECK(std::abs(after(kAll) + 0.5 - rounds.last.mean()) <
        4 * rounds.last.deviation() / std::sqrt(kCrashes) + kOnWay);
}

TEST_CASE("Cassandra's gossip: gaps between news of a member are those of rumours", "[slow]") {
  constexpr std::size_t kMembers = 30;
  const scenario::Scenario scenario = rounds_together(kMembers, hours(2));
  // Between two rounds, so that each tells how many gaps are longer.
  const std::vector<sim::JudgedSetting> timeouts{judged("fixed_timeout", {{"timeout", "1500ms"}}),
                                                 judged("fixed_timeout", {{"timeout", "2500ms"}}),
                                                 judged("fixed_timeout", {{"timeout", "3500ms"}})};
  const qos::Tally tally = run(scenario, timeouts, seconds(60));

  std::vector<Moments> longer(timeouts.size());  // of all gaps, by round
  std::vector<int> known(kMembers), heard_at(kMembers);
  Dice dice(7);
  Moments news;
  constexpr int kRounds = 200'000;
  for (int round = 1; round <= kRounds; ++round) {
    known[0] = round;
    const std::vector<int> before = known;
    news.add(static_cast<double>(spread(known, dice)) / (kMembers - 1));
    std::vector<double> over(timeouts.size());
    for (std::size_t one = 1; one < kMembers; ++one) {
      if (known[one] == before[one]) continue;
      const int gap = round - std::exchange(heard_at[one], round);
      for (std::size_t k = 0; k < over.size(); ++k) over[k] += gap > static_cast<int>(k) + 1;
    }
    for (std::size_t k = 0; k < over.size(); ++k) longer[k].add(over[k] / (kMembers - 1));
  }
  const double pairs = kMembers * (kMembers - 1), rounds = scenario.duration.seconds();
  const auto near = [&](double each, const Moments& expected) {
    return std::abs(each - expected.mean()) <
           4 * expected.deviation() * (1 / std::sqrt(rounds) + 1 / std::sqrt(kRounds));
  };
  CHECK(near(measured(tally, 0, scenario, "heartbeats").mean.value() / (pairs * rounds), news));
  for (std::size_t k = 0; k < timeouts.size(); ++k) {
    INFO(k);
    CHECK(
        near(measured(tally, k, scenario, "mistakes").mean.value() / (pairs * rounds), longer[k]));
  }
}
