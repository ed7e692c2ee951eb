// etcd 3.4.23 with three members whose leader was killed or stopped
// (tests/data/trials/etcd.json.gz).

#include <random>

#include "support/elections.hpp"
#include "trials.hpp"

using namespace flatline;
using namespace flatline::test;
using golden::Json;
using protocol::RaftSettings;

namespace {

/// Where the 90 % quantile of so many trials may lie, but for one case in a hundred.
std::pair<double, double> bootstrap_p90(const std::vector<double>& seconds) {
  std::mt19937_64 bits(90);
  std::vector<double> found;
  for (int i = 0; i < 2000; ++i) {
    std::vector<double> sample;
    for (std::size_t k = 0; k < seconds.size(); ++k)
      sample.push_back(seconds[bits() % seconds.size()]);
    found.push_back(golden::times_of(sample).p90);
  }
  std::sort(found.begin(), found.end());
  return {found[9], found[1989]};
}

void check_against(const std::vector<double>& simulated, const std::vector<double>& real,
                   double heartbeat) {
  const golden::Times ours = golden::times_of(simulated), theirs = golden::times_of(real);
  // A tenth, or two heartbeats: the timer counts in those.
  const auto near = [&](double a, double b) {
    return std::abs(a - b) <= std::max(0.1 * b, 2 * heartbeat);
  };
  CAPTURE(ours.mean, theirs.mean, ours.p50, theirs.p50, ours.p90, theirs.p90);
  CHECK(near(ours.mean, theirs.mean));
  CHECK(near(ours.p50, theirs.p50));
  // One heartbeat more each way: as every tenth election takes a second term, and so twice as long,
  // a few trials move this quantile far.
  const auto [low, high] = bootstrap_p90(real);
  CHECK(ours.p90 >= low - heartbeat);
  CHECK(ours.p90 <= high + heartbeat);
}

}  // namespace

TEST_CASE("etcd: how soon somebody stands for election, and all follow a new leader", "[slow]") {
  struct Setting {
    int heartbeat_ms, election_ms;
  };
  const Json all = golden::load("trials/etcd.json.gz");
  double late = 0, real_late = 0, trials = 0;
  for (const Setting& each : {Setting{20, 200}, Setting{50, 500}, Setting{100, 1000}}) {
    INFO(each.election_ms);
    std::vector<double> first, replaced;
    for (const Json& trial : all.at("trials")) {
      // Where the machine itself stood still it is not etcd that was measured.
      if (trial.at("heartbeat_ms") != each.heartbeat_ms ||
          trial.at("cpu_stall_max_ms").get<double>() >= each.heartbeat_ms / 2.0)
        continue;
      first.push_back(trial.at("first_candidacy_ms").get<double>() / 1000);
      replaced.push_back(trial.at("all_report_ms").get<double>() / 1000);
      real_late += trial.at("terms_used") > 1 ? 1 : 0;
    }
    RaftSettings settings;
    settings.heartbeat_interval = milliseconds(each.heartbeat_ms);
    settings.election_timeout = milliseconds(each.election_ms);
    settings.pre_vote = false;
    scenario::Scenario scenario = team_world(settings, 3, 0, hours(10));
    crash_in_turn(scenario, seconds(20));
    const std::vector<Election> simulated = elections(scenario);
    REQUIRE(simulated.size() > 1000);
    check_against(all_of(simulated, &Election::first_s), first, each.heartbeat_ms / 1000.0);
    check_against(all_of(simulated, &Election::replaced_s), replaced, each.heartbeat_ms / 1000.0);
    late += split_share(simulated) * static_cast<double>(first.size());
    trials += static_cast<double>(first.size());
  }
  // 12.6 % of the trials, known to 2 points.
  CAPTURE(late / trials, real_late / trials);
  CHECK(std::abs(late - real_late) / trials < 0.05);
}
