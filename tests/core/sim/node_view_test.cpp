// What several monitors hold of a node together, against closed forms.

#include <cmath>
#include <vector>

#include "flatline/sim/run.hpp"
#include "qos/measures.hpp"
#include "support/catch.hpp"
#include "support/worlds.hpp"

namespace flatline::sim {
namespace {

using test::measured;

constexpr double kLoss = 0.2;
constexpr int kMonitors = 5, kMost = 3;
constexpr std::size_t kPair = 0, kFirst = 1, kMajority = 2, kAll = 3;  // rows of a tally

// Heartbeats a second apart, 10 ms under way, a timeout of 1.5 s.
scenario::Scenario lossy_world(Duration duration) {
  const auto delay = test::law(random::Family::constant, milliseconds(10));
  scenario::Scenario scenario = test::push_world(1, seconds(1), delay, kLoss, duration);
  scenario.world.cluster = world::Cluster({{"worker", 1}, {"monitor", kMonitors}});
  scenario.push.to = scenario.world.cluster.find("monitor");
  return scenario;
}

double choose(int n, int k) {
  return std::exp(std::lgamma(n + 1) - std::lgamma(k + 1) - std::lgamma(n - k + 1));
}

double binomial(int n, int k, double p) {
  return choose(n, k) * std::pow(p, k) * std::pow(1 - p, n - k);
}

// So many or more of the monitors.
double at_least(int needed, double p) {
  double sum = 0;
  for (int k = needed; k <= kMonitors; ++k) sum += binomial(kMonitors, k, p);
  return sum;
}

// Halfway between two heartbeats, whoever lost the last one suspects; just before, whoever lost the
// last two. The quorum begins to suspect if it is there now and was not before.
double mistakes_per_heartbeat(int needed) {
  double sum = 0;
  for (int lost = needed; lost <= kMonitors; ++lost) {
    double before = 0;
    for (int both = 0; both < needed; ++both) before += binomial(lost, both, kLoss);
    sum += binomial(kMonitors, lost, kLoss) * before;
  }
  return sum;
}

// A crash comes u after the last heartbeat. Who lost the last g heartbeats suspects 1.51 - g - u
// later, if that is not past; the quorum does when its last member does.
double detection_time(int needed) {
  double mean = 0;
  for (int g = 0; g < 40; ++g) {
    // The g-th lost or more by at least `needed`, but not so of g + 1.
    const double share = (g == 0 ? 1 : at_least(needed, std::pow(kLoss, g))) -
                         at_least(needed, std::pow(kLoss, g + 1));
    const double longest = 1.51 - g, shortest = std::max(0.0, longest - 1);
    if (longest > 0) mean += share * (longest * longest - shortest * shortest) / 2;
  }
  return mean;
}

}  // namespace

TEST_CASE("a monitor that wakes trips the first, and those that wake together trip a majority") {
  scenario::Scenario scenario = lossy_world(minutes(10));
  scenario.world.default_link.loss.reset();
  scenario.push.timers_first = true;
  const std::vector<NodeId> monitors = scenario.push.to;
  // One alone, then three and all together, and then two that wake a moment apart.
  for (const auto& [count, at] : {std::pair{1, 60}, std::pair{kMost, 120}, std::pair{kMonitors, 180}})
    scenario.world.faults.scheduled_stalls.push_back(
        {{monitors.begin(), monitors.begin() + count}, seconds(at), seconds(8)});
  for (const std::size_t m : {0U, 1U})
    scenario.world.faults.scheduled_stalls.push_back(
        {{monitors[m]}, seconds(240), seconds(8) + nanoseconds(static_cast<std::int64_t>(m))});
  const std::vector settings{test::judged("fixed_timeout", {{"timeout", "1500ms"}})};
  for (const test::Engine engine : {run_events, run_stream}) {
    const qos::Tally tally = test::run(scenario, settings, seconds(5), engine);
    for (const auto& [row, alarms] : {std::pair{kPair, 1 + kMost + kMonitors + 2},
                                      std::pair{kFirst, 5}, {kMajority, 2}, {kAll, 1}}) {
      CAPTURE(row);
      CHECK(measured(tally, row, scenario, "mistakes").mean == alarms);
      CHECK(measured(tally, row, scenario, "mistakes_by_monitor_stall").mean == alarms);
      CHECK(measured(tally, row, scenario, "query_accuracy").mean == 1);
    }
  }
}

TEST_CASE("the first of several monitors errs and detects as order statistics say", "[slow]") {
  const auto scenario = lossy_world(days(3));
  const std::vector settings{test::judged("fixed_timeout", {{"timeout", "1500ms"}})};
  for (const test::Engine engine : {run_events, run_stream}) {
    const qos::Tally tally = test::run(scenario, settings, seconds(5), engine);
    REQUIRE(tally.rows.size() == 4);
    for (const auto& [row, needed] :
         {std::pair{kFirst, 1}, std::pair{kMajority, kMost}, std::pair{kAll, kMonitors}}) {
      const double expected = 3600 * mistakes_per_heartbeat(needed);
      const auto rate = measured(tally, row, scenario, "mistake_rate_per_hour");
      CAPTURE(row, expected, *rate.mean);
      // 259,200 heartbeats: some 10^5, 10^4 and 80 mistakes, known to 1, 3 and 35 %.
      CHECK(*rate.mean == Approx(expected).epsilon(row == kAll ? 0.35 : 0.03));
      const auto time = measured(tally, row, scenario, "detection_time_mean_s");
      CAPTURE(detection_time(needed), *time.mean);
      CHECK(*time.mean == Approx(detection_time(needed)).epsilon(0.01));
      CHECK(*measured(tally, row, scenario, "false_alarms_per_node_month").mean ==
            Approx(720 * *rate.mean));
    }
  }
}

TEST_CASE("monitors of a sender that stalls err all at once, and count once") {
  auto scenario = lossy_world(days(2));
  scenario.world.default_link.loss = world::Loss{0, std::nullopt};
  scenario.world.faults.random_stalls.push_back({{scenario.push.from, "stall/worker#0"},
                                                 minutes(10),
                                                 test::law(random::Family::constant, seconds(4)),
                                                 world::OnWake::send});
  const std::vector settings{test::judged("fixed_timeout", {{"timeout", "1500ms"}})};
  const qos::Tally tally = test::run(scenario, settings, seconds(5), run_stream);
  const auto mistakes = [&](std::size_t row) {
    return *measured(tally, row, scenario, "mistakes").mean;
  };
  CHECK(mistakes(kPair) > 1000);
  CHECK(mistakes(kFirst) == mistakes(kPair) / kMonitors);
  CHECK(mistakes(kMajority) == mistakes(kFirst));
  CHECK(*measured(tally, kFirst, scenario, "mistake_duration_mean_s").mean ==
        Approx(*measured(tally, kPair, scenario, "mistake_duration_mean_s").mean));
  // What is true of five pairs at once is known no better than of one node.
  const auto pair = measured(tally, kPair, scenario, "mistake_rate_per_hour"),
             node = measured(tally, kFirst, scenario, "mistake_rate_per_hour");
  CHECK(*node.mean == Approx(*pair.mean));
  CHECK(*node.hi - *node.lo > 0.8 * (*pair.hi - *pair.lo));
}

TEST_CASE("a crash is noticed by the first monitor, then by most, then by all") {
  auto scenario = lossy_world(days(2));
  scenario.world.faults.random_crashes.push_back(
      {{scenario.push.from, "crash/worker#0"},
       minutes(10),
       test::law(random::Family::constant, seconds(20))});
  const std::vector settings{test::judged("fixed_timeout", {{"timeout", "1500ms"}})};
  const qos::Tally tally = test::run(scenario, settings, seconds(5), run_events);
  const auto detected = [&](std::size_t row) {
    std::int64_t sum = 0;
    for (const auto& batch : tally.rows[row].batches) sum += batch.crashes_detected;
    return sum;
  };
  CHECK(detected(kPair) > 1000);
  CHECK(detected(kFirst) == detected(kPair) / kMonitors);
  const auto time = [&](std::size_t row) {
    return *measured(tally, row, scenario, "crash_detection_time_mean_s").mean;
  };
  // Of some 280 crashes: three times the error of their mean.
  CHECK(time(kFirst) == Approx(detection_time(1)).epsilon(0.15));
  CHECK(time(kMajority) == Approx(detection_time(kMost)).epsilon(0.15));
  CHECK(time(kAll) == Approx(detection_time(kMonitors)).epsilon(0.15));
}

}  // namespace flatline::sim
