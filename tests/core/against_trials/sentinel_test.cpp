// Redis 7.0.15: three sentinels on one machine, quorum 2, down-after-milliseconds 2000, one
// replica; the master was stopped (SIGSTOP) 132 times (tests/data/trials/sentinel.json.gz).

#include <map>

#include "flatline/protocol/quorum.hpp"
#include "support/overheard.hpp"
#include "trials.hpp"

using namespace flatline;
using namespace flatline::test;
using protocol::Fact;

namespace {

/// A master that dies again and again, and its sentinels.
struct Trials {
  static constexpr Duration kEvery = seconds(30);

  explicit Trials(std::int64_t count) {
    scenario.name = "sentinels";
    scenario.seed = 26379;
    scenario.duration = kEvery * count;
    scenario.world.cluster = world::Cluster({{"sentinel", 3}, {"master", 1}});
    scenario.world.default_link.delay = random::Distribution::constant(microseconds(50));
    settings.monitors = scenario.world.cluster.find("sentinel");
    settings.of = scenario.world.cluster.find("master");
    settings.gather_members();
    settings.votes = 2;
    settings.timeout = seconds(2);
    for (std::int64_t i = 0; i < count; ++i) {
      world::ScheduledStall stall;
      stall.nodes = settings.watched;
      stall.at = died_at(i);
      stall.length = seconds(10);
      scenario.world.faults.scheduled_stalls.push_back(stall);
    }
  }
  /// At places between two pings that have nothing to do with the trial before.
  static Duration died_at(std::int64_t trial) {
    return kEvery * trial + seconds(15) + Duration{trial * trial * 618'033'989 % 1'000'000'000};
  }

  scenario::Scenario scenario;
  protocol::QuorumSettings settings;
};

struct Found {
  golden::Times suspected, dead, switched;
};

/// From the end of the master to what was announced: by each sentinel, by the first, and by any.
Found times_in(const std::vector<Announcement>& log, std::int64_t trials) {
  std::vector<std::vector<double>> suspected(3);
  std::map<std::int64_t, double> dead, switched;
  for (const Announcement& each : log) {
    const std::int64_t trial = each.at.ns / Trials::kEvery.ns;
    const double after = Duration{each.at.ns - Trials::died_at(trial).ns}.seconds();
    if (each.fact.kind == Fact::Kind::acted && each.fact.holds) switched.emplace(trial, after);
    if (each.fact.kind != Fact::Kind::believes) continue;
    if (each.fact.belief == protocol::Belief::suspect) suspected.at(each.by.value).push_back(after);
    if (each.fact.belief == protocol::Belief::dead) dead.emplace(trial, after);
  }
  std::vector<double> all_suspected;
  for (const auto& one : suspected)
    all_suspected.insert(all_suspected.end(), one.begin(), one.end());
  const auto times = [&](const std::map<std::int64_t, double>& found) {
    CHECK(static_cast<std::int64_t>(found.size()) == trials);
    std::vector<double> all;
    for (const auto& [trial, after] : found) all.push_back(after);
    return golden::times_of(all);
  };
  return {golden::times_of(all_suspected), times(dead), times(switched)};
}

}  // namespace

TEST_CASE("sentinel: when the master is suspected, held down and replaced") {
  std::vector<double> suspected, dead, switched;
  const golden::Json all = golden::load("trials/sentinel.json.gz");
  for (const golden::Json& trial : all.at("trials")) {
    for (const golden::Json& each : trial.at("suspected_ms"))
      suspected.push_back(each.get<double>() / 1000);
    dead.push_back(trial.at("dead_ms").get<double>() / 1000);
    switched.push_back(trial.at("switched_ms").get<double>() / 1000);
  }
  constexpr std::int64_t kTrials = 2000;
  const Trials trials(kTrials);
  const Found found = times_in(overhear(trials.scenario, trials.settings), kTrials);
  // The mean of the real trials is known to 1 %, their quantiles to 2 %.
  golden::check_times(found.suspected, golden::times_of(suspected), 0.03);
  golden::check_times(found.dead, golden::times_of(dead), 0.03);
  golden::check_times(found.switched, golden::times_of(switched), 0.03);
  // Six other trials, of Redis 7.4.0, from the first to the last.
  CHECK(found.suspected.p50 > 2.37);
  CHECK(found.suspected.p50 < 2.74);
  CHECK(found.dead.p50 > 2.56);
  CHECK(found.dead.p50 < 2.67);
}
