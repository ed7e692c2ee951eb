// keepalived 2.2.7 (tests/data/trials/keepalived.json.gz): three routers with priorities 150, 100
// and 50, whose master was killed.

#include <map>

#include "flatline/protocol/vrrp.hpp"
#include "support/elections.hpp"
#include "trials.hpp"

using namespace flatline;
using namespace flatline::test;
using golden::Json;
using protocol::VrrpSettings;

namespace {

constexpr std::int64_t kRouterDeaths = 2000;

/// Seconds from each end of the master until a backup leads, and until it leads again itself; a
/// backup that it forestalls is not there.
struct Takeovers {
  std::vector<double> backup, again;
};

Takeovers takeovers_of(VrrpSettings settings, Duration down) {
  settings.priority = 150;
  settings.priority_step = 50;
  constexpr Duration kEvery = seconds(30);
  scenario::Scenario scenario = team_world(settings, 3, 0, kEvery * (kRouterDeaths + 1));
  const auto died_at = [=](std::int64_t trial) {
    // At places between two adverts that have nothing to do with the trial before.
    return kEvery * trial + Duration{trial * trial * 618'033'989 % 1'000'000'000};
  };
  for (std::int64_t i = 1; i <= kRouterDeaths; ++i)
    scenario.world.faults.scheduled_crashes.push_back({NodeId{0}, died_at(i), down});
  std::map<std::int64_t, double> backup, again;
  for (const Announcement& each : overhear(scenario)) {
    const std::int64_t trial = each.at.ns / kEvery.ns;
    if (!each.fact.holds || trial == 0) continue;
    const double after = Duration{each.at.ns - died_at(trial).ns}.seconds();
    (each.by == NodeId{0} ? again : backup).emplace(trial, after);
  }
  Takeovers out;
  for (const auto& [trial, after] : backup) out.backup.push_back(after);
  for (const auto& [trial, after] : again) out.again.push_back(after);
  return out;
}

/// The trials of one version in which this was killed, while nobody was kept waiting for long.
std::vector<Json> calm_trials(int version, const char* killed) {
  std::vector<Json> out;
  const Json all = golden::load("trials/keepalived.json.gz");
  for (const Json& trial : all.at("trials")) {
    if (trial.at("vrrp_version") == version && trial.at("killed") == killed &&
        trial.at("stall_ms") <= 100)
      out.push_back(trial);
  }
  return out;
}

}  // namespace

TEST_CASE("keepalived: a backup takes over as soon as it did there") {
  for (const int version : {2, 3}) {
    CAPTURE(version);
    std::vector<double> real;
    for (const Json& trial : calm_trials(version, "parent and VRRP child"))
      real.push_back(trial.at("to_master_ms").get<double>() / 1000);
    CHECK(real.size() == 30);
    VrrpSettings settings;
    settings.version = version == 2 ? VrrpSettings::Version::v2 : VrrpSettings::Version::v3;
    const Takeovers found = takeovers_of(settings, seconds(15));
    CHECK(found.backup.size() == kRouterDeaths);
    // Times are spread over one second: the median of 30 is known to 0.09 s, or 3 %.
    golden::check_times(golden::times_of(found.backup), golden::times_of(real), 0.06);
  }
}

TEST_CASE("keepalived: a master that is started again at once may come too late") {
  std::vector<double> again;
  int trials = 0, taken_over = 0;
  for (const int version : {2, 3}) {
    for (const Json& trial : calm_trials(version, "VRRP child only")) {
      ++trials;
      taken_over += trial.at("to_master_ms").is_null() ? 0 : 1;
      if (trial.contains("killed_router_master_again_ms") &&
          !trial.at("killed_router_master_again_ms").is_null())
        again.push_back(trial.at("killed_router_master_again_ms").get<double>() / 1000);
    }
  }
  CHECK(trials == 60);
  // To start it again took 15 to 60 ms.
  const Takeovers found = takeovers_of({}, milliseconds(35));
  CHECK(found.again.size() == kRouterDeaths);
  golden::check_times(golden::times_of(found.again), golden::times_of(again), 0.01);
  CHECK(golden::is_likely(static_cast<double>(found.backup.size()) / kRouterDeaths, taken_over,
                          trials));
}
