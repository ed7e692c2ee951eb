// hashicorp/memberlist 0.2.2 on a virtual clock (tests/data/trials/memberlist.json.gz): members
// killed, links that lose, members that stall.

#include <map>
#include <string>

#include "support/teams.hpp"
#include "trials.hpp"

using namespace flatline;
using namespace flatline::test;
using golden::Json;
using protocol::MemberlistSettings;

namespace {

std::map<std::string, std::vector<Json>> trials() {
  std::map<std::string, std::vector<Json>> by_run;
  const Json all = golden::load("trials/memberlist.json.gz");
  for (const Json& trial : all.at("trials")) by_run[trial.at("run")].push_back(trial);
  return by_run;
}

int sum(const std::vector<Json>& trials, const char* key) {
  int all = 0;
  for (const Json& trial : trials) all += trial.value(key, 0);
  return all;
}

golden::Times simulated(const TeamRun& run, std::size_t row) {
  return {run.value(row, "detection_time_mean_s"), run.value(row, "detection_time_p50_s"),
          run.value(row, "detection_time_p90_s")};
}

/// A run of trials on links that lose, and how long it is simulated.
struct Lossy {
  const char* name;
  double loss;
  bool disable_tcp_pings;
  Duration simulated;
};

/// How often members are suspected and, if ten removals are simulated at least, wrongly removed.
void check_lossy(const Lossy& each, bool removals) {
  INFO(each.name);
  MemberlistSettings settings;
  settings.disable_tcp_pings = each.disable_tcp_pings;
  const scenario::Scenario scenario = team_world(settings, 32, each.loss, each.simulated);
  const TeamRun run(scenario);
  const std::vector<Json> real = trials().at(each.name);
  const double member_hours = sum(real, "member_minutes") / 60.0;
  const double suspicions = sum(real, "suspect") / member_hours;
  CHECK(run.value(TeamRun::kFirst, "suspicions_per_member_hour") ==
        Approx(suspicions).epsilon(0.25));
  if (!removals) return;
  const double simulated =
      run.value(TeamRun::kFirst, "mistakes") / (32 * each.simulated.seconds() / 3600);
  CHECK(golden::is_likely(simulated * member_hours, sum(real, "members_declared_dead")));
}

}  // namespace

TEST_CASE("memberlist: how long until the first and the last know that a member was killed",
          "[slow]") {
  const auto runs = trials();
  struct Run {
    const char* name;
    std::uint32_t members;
    double loss;
  };
  for (const Run& each :
       {Run{"crash_8_0", 8, 0}, Run{"crash_32_0", 32, 0}, Run{"crash_32_0.3", 32, 0.3}}) {
    INFO(each.name);
    scenario::Scenario scenario =
        team_world(MemberlistSettings(), each.members, each.loss, hours(7));
    crash_in_turn(scenario, minutes(1));
    const TeamRun run(scenario);
    std::vector<double> first, last;
    for (const Json& trial : runs.at(each.name)) {
      first.push_back(trial.at("first_ms").get<double>() / 1000);
      last.push_back(trial.at("last_ms").get<double>() / 1000);
    }
    // The mean of a hundred trials is known to 2 %, their quantiles to 4 %.
    golden::check_times(simulated(run, TeamRun::kFirst), golden::times_of(first), 0.1);
    golden::check_times(simulated(run, TeamRun::kAll), golden::times_of(last), 0.1);
  }
}

TEST_CASE("memberlist: suspicions and wrong removals on links that lose", "[slow]") {
  check_lossy({"fp_0.3_on", 0.3, false, hours(10)}, true);
  check_lossy({"fp_0.3_off", 0.3, true, hours(10)}, true);
  check_lossy({"fp_0.1_on", 0.1, false, hours(5)}, false);
}

TEST_CASE("memberlist: wrong removals where they are rare", "[exhaustive]") {
  check_lossy({"fp_0.1_on", 0.1, false, hours(100)}, true);
}

TEST_CASE("memberlist: a member that stalls is held dead sometimes, and long stalls always",
          "[slow]") {
  const auto runs = trials();
  for (const int seconds_stalled : {2, 5, 8, 10}) {
    INFO(seconds_stalled);
    scenario::Scenario scenario = team_world(MemberlistSettings(), 32, 0, hours(20));
    stall_in_turn(scenario, seconds(100), seconds(seconds_stalled));
    const TeamRun run(scenario);
    const auto stalls = static_cast<double>(scenario.world.faults.scheduled_stalls.size());
    const double share = run.value(TeamRun::kFirst, "mistakes_by_sender_stall") / stalls;
    for (const char* mode : {"block", "hold"}) {
      const std::string name =
          std::string("slow_") + mode + "_" + std::to_string(seconds_stalled) + "_a8_s6";
      if (runs.count(name) == 0) continue;
      INFO(name);
      int dead = 0;
      for (const Json& trial : runs.at(name)) dead += trial.at("dead_first_ms") > 0 ? 1 : 0;
      CHECK(golden::is_likely(share, dead, static_cast<int>(runs.at(name).size())));
    }
  }
}
