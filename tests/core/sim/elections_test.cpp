// Elections against the literature, and what no trouble may break.

#include "support/elections.hpp"

#include <cmath>
#include <set>

#include "support/catch.hpp"
#include "support/random_worlds.hpp"

namespace flatline::sim {
namespace {

using namespace test;
using protocol::RaftSettings;

struct Sums {
  double mean = 0, median = 0;
};
Sums sums_of(std::vector<double> values) {
  std::sort(values.begin(), values.end());
  double sum = 0;
  for (const double value : values) sum += value;
  return {sum / static_cast<double>(values.size()), values[values.size() / 2]};
}

scenario::Scenario paper_world(RaftSettings settings, std::uint32_t members, Duration one_way,
                               Duration duration) {
  scenario::Scenario scenario = team_world(settings, members, 0, duration);
  scenario.world.default_link.delay = random::Distribution::constant(one_way);
  return scenario;
}

RaftSettings paper(Duration least, Duration most) {
  RaftSettings settings(RaftSettings::Product::paper);
  settings.election_timeout = least;
  settings.election_timeout_max = most;
  return settings;
}

// Time without a leader, in ms (Ongaro 2014, figure 9.2, read off its curves).
struct Published {
  int least, most;
  double median, mean;
};
constexpr Published kThesis[] = {{150, 175, 141.0, 163.7},
                                 {150, 200, 146.5, 155.9},
                                 {150, 300, 171.3, 180.6},
                                 {50, 100, 66.7, 71.3},
                                 {12, 24, 30.0, 34.7}};

}  // namespace

TEST_CASE("elections: the time without a leader in the thesis on Raft", "[slow]") {
  for (const Published& each : kThesis) {
    CAPTURE(each.least, each.most);
    RaftSettings settings = paper(milliseconds(each.least), milliseconds(each.most));
    // No two logs were the same, so two of the four that are left cannot win.
    settings.behind = {NodeId{1}, NodeId{2}, NodeId{3}, NodeId{4}};
    // 15 ms for a round trip with a write to the disk.
    scenario::Scenario scenario = paper_world(settings, 5, microseconds(3750), hours(2));
    crash_in_turn(scenario, seconds(2));
    const std::vector<Election> found = elections(scenario);
    REQUIRE(found.size() > 1000);
    const Sums sums = sums_of(all_of(found, &Election::elected_s));
    CAPTURE(sums.median, sums.mean, found.size());
    // Their delays varied and ours do not; of the mean a few long elections make much.
    CHECK(std::abs(sums.median * 1000 / each.median - 1) < 0.05);
    CHECK(std::abs(sums.mean * 1000 / each.mean - 1) < 0.08);
  }
}

TEST_CASE("elections: rows of results say what was heard", "[slow]") {
  for (const unsigned product : {0u, 1u, 2u}) {
    CAPTURE(product);
    RaftSettings settings(static_cast<RaftSettings::Product>(product));
    scenario::Scenario scenario = team_world(settings, 5, 0, hours(3));
    crash_in_turn(scenario, seconds(30));
    const std::vector<Election> heard = elections(scenario);
    const TeamRun run(scenario);
    const auto agree = [&](State state, double Election::*time) {
      const double booked = run.value(static_cast<std::size_t>(state), "detection_time_mean_s");
      CHECK(std::abs(booked - sums_of(all_of(heard, time)).mean) < 1e-6);
      CHECK(run.value(static_cast<std::size_t>(state), "mistakes") == 0);
    };
    agree(State::first, &Election::first_s);
    agree(State::replaced, &Election::replaced_s);
    CHECK(run.value(static_cast<std::size_t>(State::first), "more_than_one_term_ratio") ==
          Approx(split_share(heard)));
  }
}

TEST_CASE("elections: split votes as often as order statistics say", "[slow]") {
  // Of `left` members whose timeouts are uniform on 1 to 2 s, so many stand within one way of the
  // first that nobody gets most votes.
  struct Split {
    std::uint32_t members, left;
    int one_way_ms;
    double share;
  };
  for (const Split& each :
       {Split{5, 4, 100, 0.0523}, Split{5, 4, 200, 0.1808}, Split{5, 3, 50, 0.142625},
        Split{3, 2, 50, 0.0975}, Split{3, 2, 100, 0.19}, Split{9, 7, 200, 0.148032}}) {
    CAPTURE(each.members, each.left, each.one_way_ms);
    RaftSettings settings = paper(seconds(1), seconds(2));
    scenario::Scenario scenario =
        paper_world(settings, each.members, milliseconds(each.one_way_ms), hours(60));
    std::vector<NodeId> mortal = scenario.push.from;
    while (mortal.size() > each.left + 1) {
      world::ScheduledCrash crash;
      crash.node = mortal.back();
      scenario.world.faults.scheduled_crashes.push_back(crash);
      mortal.pop_back();
    }
    crash_some(scenario, mortal, seconds(30));
    const std::vector<Election> found = elections(scenario);
    REQUIRE(found.size() > 1000);
    const double share = split_share(found);
    CAPTURE(share, found.size());
    const double error =
        std::sqrt(each.share * (1 - each.share) / static_cast<double>(found.size()));
    CHECK(std::abs(share - each.share) < 4 * error);
  }
}

TEST_CASE("elections: hashicorp/raft as it was timed", "[slow]") {
  // 60 trials with three members of 1.1.2, which asked nobody first: somebody stands after 0.97 to
  // 2.20 s, 1.42 in the middle; another leads after 2.23 to 4.14 s, 2.83 in the middle.
  RaftSettings settings(RaftSettings::Product::hashicorp);
  settings.pre_vote = false;
  scenario::Scenario scenario = team_world(settings, 3, 0, hours(20));
  crash_in_turn(scenario, seconds(30));
  const std::vector<Election> found = elections(scenario);
  REQUIRE(found.size() > 500);
  const Sums first = sums_of(all_of(found, &Election::first_s)),
             replaced = sums_of(all_of(found, &Election::replaced_s));
  // The median of 60 such times is known to a tenth.
  CHECK(std::abs(first.median / 1.42 - 1) < 0.1);
  CHECK(std::abs(replaced.median / 2.83 - 1) < 0.1);
}

namespace {

/// Members that crash, stall, are cut off and lose messages, so often that most time goes by in
/// elections.
scenario::Scenario troubled_electors(std::uint64_t seed) {
  Dice dice(seed);
  RaftSettings settings(static_cast<RaftSettings::Product>(seed % 3));
  const Duration timeout = settings.election_timeout;
  settings.pre_vote = dice.one_in(2);
  if (settings.product != RaftSettings::Product::hashicorp) settings.check_quorum = dice.one_in(2);
  if (dice.one_in(2)) settings.disk_write = dice.tenths(timeout, 0, 3);
  const auto size = static_cast<std::uint32_t>(2 + dice.below(6));
  if (dice.one_in(3)) settings.behind = {NodeId{0}};
  scenario::Scenario scenario =
      team_world(settings, size, 0.1 * static_cast<double>(dice.below(4)), timeout * 300);
  scenario.seed = seed;
  world::Model& model = scenario.world;
  model.default_link.delay = exponential(dice.tenths(timeout, 0, 4));
  if (dice.one_in(3)) model.default_link.duplicate = 0.3;
  const std::vector<NodeId>& all = scenario.push.from;
  world::Faults& faults = model.faults;
  faults.random_crashes.push_back(
      {{all, "crash/member#0"}, timeout * 5, exponential(dice.tenths(timeout, 1, 20))});
  if (dice.one_in(2))
    faults.random_stalls.push_back(
        {{all, "stall/member#0"}, timeout * 8, exponential(dice.tenths(timeout, 5, 50))});
  if (dice.one_in(2)) {
    world::RandomPartitions cut;
    cut.sides.a = {all[0]};
    cut.sides.b = {all.begin() + 1, all.end()};
    if (dice.one_in(2)) cut.sides.direction = world::Direction::a_to_b;
    cut.stream = "partition/member#0";
    cut.mean_time_between = timeout * 10;
    cut.length = exponential(timeout * 5);
    faults.random_partitions.push_back(cut);
  }
  if (dice.one_in(2)) {
    world::ClockRule clock;
    clock.nodes = all;
    clock.drift_spread_ppm = 30'000;
    if (dice.one_in(2)) clock.granularity = dice.tenths(timeout, 0, 2);
    model.clocks.push_back(clock);
  }
  return scenario;
}

/// Terms in which more than one member led, and all terms in which one did.
struct Terms {
  std::size_t twice = 0, all = 0;
  void add(const std::vector<Announcement>& heard) {
    std::map<std::uint64_t, std::set<std::uint32_t>> leaders;
    for (const Announcement& each : heard) {
      if (each.fact.kind == protocol::Fact::Kind::leads && each.fact.holds)
        leaders[each.fact.term].insert(each.by.value);
    }
    for (const auto& [term, who] : leaders) twice += who.size() > 1 ? 1u : 0u;
    all += leaders.size();
  }
};

}  // namespace

TEST_CASE("elections: no term has two leaders, unless members forget their votes", "[slow]") {
  Terms kept, forgotten;
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    scenario::Scenario scenario = troubled_electors(seed), broken = scenario;
    kept.add(overhear(scenario));
    if (seed < 60) forgotten.add(overhear(broken, true));
  }
  CHECK(kept.all > 3000);
  CHECK(kept.twice == 0);
  CHECK(forgotten.twice > 0);
}

TEST_CASE("elections: who was cut off unseats the leader, unless it asks first") {
  // A follower is cut off for 10 s of every minute, and comes back with a higher term.
  const auto terms = [](bool pre_vote, bool check_quorum) {
    RaftSettings settings;
    settings.pre_vote = pre_vote;
    settings.check_quorum = check_quorum;
    scenario::Scenario scenario = team_world(settings, 5, 0, hours(1));
    world::ScheduledPartition cut;
    cut.sides.a = {NodeId{0}};
    cut.sides.b = {NodeId{1}, NodeId{2}, NodeId{3}, NodeId{4}};
    cut.at = seconds(30);
    cut.length = seconds(10);
    cut.repeat = {minutes(1), 0};
    scenario.world.faults.scheduled_partitions.push_back(cut);
    Terms out;
    out.add(overhear(scenario));
    return out.all;
  };
  // Of 60 cuts; one more if the first leader is the one that is cut off.
  CHECK(terms(true, true) <= 2);
  CHECK(terms(false, true) >= 55);
  CHECK(terms(false, false) >= 55);
}

TEST_CASE("elections: a leader that is cut off resigns when the product says") {
  // etcd after one to two timeouts. hashicorp/raft when it has heard nobody for its lease: 0.43 to
  // 0.50 s after the cut in 60 trials, and as it may look again 10 ms later only, up to 0.51 s.
  struct Product {
    RaftSettings::Product which;
    double earliest, latest;
  };
  for (const Product& each : {Product{RaftSettings::Product::etcd, 0.9, 2.0},
                              Product{RaftSettings::Product::hashicorp, 0.38, 0.51}}) {
    scenario::Scenario scenario = team_world(RaftSettings(each.which), 3, 0, seconds(40));
    const std::vector<NodeId> all = scenario.push.from;
    // Nobody hears anybody from then on.
    for (std::size_t i = 0; i < all.size(); ++i) {
      world::ScheduledPartition cut;
      cut.sides.a = {all[i]};
      cut.sides.b = {all[(i + 1) % 3]};
      cut.at = seconds(20);
      cut.length = seconds(20);
      scenario.world.faults.scheduled_partitions.push_back(cut);
    }
    int resigned = 0;
    for (const Announcement& heard : overhear(scenario)) {
      if (heard.fact.kind != protocol::Fact::Kind::leads || heard.fact.holds) continue;
      ++resigned;
      const double after = static_cast<double>(heard.at.ns) * 1e-9 - 20;
      CHECK(after > each.earliest);
      CHECK(after < each.latest);
    }
    CHECK(resigned == 1);
  }
}

}  // namespace flatline::sim
