// corosync 3.1.7 (tests/data/trials/corosync.json.gz): three nodes, one of which was killed or cut
// off; and the rule that those trials and others with five nodes obey.

#include <map>

#include "flatline/protocol/totem.hpp"
#include "support/elections.hpp"
#include "trials.hpp"

using namespace flatline;
using namespace flatline::test;
using golden::Json;
using protocol::TotemSettings;

namespace {

/// Seconds from each failure, a value per trial.
struct Memberships {
  std::vector<double> token_lost;  // until the first survivor misses the token
  std::vector<double> first, all;  // until one survivor and until all have a new ring
  std::vector<double> alone;       // until the failed node, if cut off, has a ring of its own
};

/// One node after the other fails, at an irregular moment in the first quarter of its trial, and is
/// back a quarter later.
struct FailurePlan {
  std::vector<NodeId> nodes;
  Duration quarter;

  [[nodiscard]] Duration length() const { return quarter * 4; }
  [[nodiscard]] NodeId victim(std::int64_t trial) const {
    return nodes[static_cast<std::size_t>(trial) % nodes.size()];
  }
  [[nodiscard]] Duration failed_at(std::int64_t trial) const {
    return length() * trial + Duration{trial * trial * 618'033'989 % quarter.ns};
  }
  [[nodiscard]] world::Faults faults(std::int64_t count, bool cut_off) const {
    world::Faults out;
    for (std::int64_t i = 1; i <= count; ++i) {
      if (!cut_off) {
        out.scheduled_crashes.push_back({victim(i), failed_at(i), quarter});
        continue;
      }
      std::vector<NodeId> others = nodes;
      std::erase(others, victim(i));
      out.scheduled_partitions.push_back({{{victim(i)}, others}, failed_at(i), quarter});
    }
    return out;
  }
};

Memberships simulate(const TotemSettings& settings, std::uint32_t size, bool cut_off,
                     std::int64_t count) {
  scenario::Scenario scenario = team_world(settings, size, 0, Duration{});
  // A quarter is longer than it takes to agree on a new ring.
  const FailurePlan plan{scenario.push.from, scenario.team->pace() * 20};
  scenario.duration = plan.length() * (count + 1);
  scenario.world.faults = plan.faults(count, cut_off);
  std::map<std::int64_t, double> token_lost, first, last, alone;
  for (const Announcement& each : overhear(scenario)) {
    const std::int64_t trial = each.at.ns / plan.length().ns;
    // Before trial 1 the nodes find together.
    if (each.fact.belief == protocol::Belief::alive || trial == 0) continue;
    const NodeId victim = plan.victim(trial);
    const double after = Duration{each.at.ns - plan.failed_at(trial).ns}.seconds();
    if (each.fact.belief == protocol::Belief::suspect) {
      // Who misses the token gives the others 50 ms to answer before it suspects one.
      if (each.by != victim) token_lost.emplace(trial, after - 0.05);
    } else if (each.by == victim) {
      alone.emplace(trial, after);
    } else {
      CHECK(each.fact.about == victim);
      first.emplace(trial, after);
      last[trial] = after;
    }
  }
  CHECK(static_cast<std::int64_t>(first.size()) == count);
  const auto times = [](const std::map<std::int64_t, double>& by_trial) {
    std::vector<double> out;
    for (const auto& [trial, after] : by_trial) out.push_back(after);
    return out;
  };
  return {times(token_lost), times(first), times(last), times(alone)};
}

void check_times(const std::vector<double>& simulated, const std::vector<double>& real,
                 double share) {
  golden::check_times(golden::times_of(simulated), golden::times_of(real), share);
}

}  // namespace

TEST_CASE("corosync: a new membership comes as late as it did there") {
  std::map<std::pair<int, bool>, Memberships> measured;  // by `token` in ms, and whether cut off
  const Json trials = golden::load("trials/corosync.json.gz");
  for (const Json& trial : trials.at("trials")) {
    // The machine was busy with other work, and kept corosync waiting.
    if (trial.at("stall_ms") > 250) continue;
    const bool cut_off = trial.at("failure") == "isolated";
    const auto seconds = [&](const char* key) { return trial.at(key).get<double>() / 1000; };
    Memberships& real = measured[{trial.at("token_ms"), cut_off}];
    real.token_lost.push_back(seconds("token_lost_ms"));
    real.first.push_back(seconds("membership_first_ms"));
    real.all.push_back(seconds("membership_all_ms"));
    if (cut_off) real.alone.push_back(seconds("isolated_node_alone_ms"));
  }
  CHECK(measured.size() == 4);
  for (const auto& [setting, real] : measured) {
    const auto [token_ms, cut_off] = setting;
    INFO(token_ms << " " << cut_off << " " << real.all.size());
    CHECK(real.all.size() >= 14);
    TotemSettings settings;
    settings.token = milliseconds(token_ms);
    const Memberships simulated = simulate(settings, 3, cut_off, 250);
    // Times are spread over a tenth of their mean, so 14 trials know quantiles to 2 %.
    check_times(simulated.first, real.first, 0.03);
    check_times(simulated.all, real.all, 0.03);
    if (cut_off) check_times(simulated.alone, real.alone, 0.03);
    // The token is lost in half that time with the same spread, so this is known half as well.
    check_times(simulated.token_lost, real.token_lost, 0.06);
  }
}

TEST_CASE("corosync: 2.2 timeouts after the token last went round, for any size and setting",
          "[slow]") {
  struct Case {
    std::uint32_t size;
    std::int64_t token_ms, coefficient_ms;
  };
  for (const Case& each : {Case{2, 1000, 650}, Case{5, 1000, 650}, Case{5, 3000, 0},
                           Case{12, 5000, 650}, Case{16, 3000, 200}}) {
    CAPTURE(each.size, each.token_ms, each.coefficient_ms);
    TotemSettings settings;
    settings.token = milliseconds(each.token_ms);
    settings.token_coefficient = milliseconds(each.coefficient_ms);
    const std::int64_t beyond_two = each.size - 2;
    const double timeout =
        static_cast<double>(each.token_ms + beyond_two * each.coefficient_ms) / 1000;
    // So long the first node keeps the token in each round: the failure comes up to that much later
    // than the token last went round.
    const double hold = timeout / 4.2 * 0.8 - 0.01;
    std::vector<double> times = simulate(settings, each.size, false, 100).all;
    std::sort(times.begin(), times.end());
    // From one node to the next the token takes up to 0.5 ms. Nodes ask each other every 50 ms, and
    // messages go round a new ring six times before it counts.
    const double round = 0.0005 * each.size, agreed = 0.05 + 6 * round;
    CHECK(times.front() > 2.2 * timeout - hold - round);
    CHECK(times.front() < 2.2 * timeout - 0.95 * hold + agreed);
    CHECK(times.back() > 2.2 * timeout - 0.05 * hold);
    CHECK(times.back() < 2.2 * timeout + agreed);
  }
}
