// SWIM against the obvious C++, membership and gossip on both sides, in turns in one process; and
// what a probe costs in large clusters. Usage: bench_swim [rounds] [members of the largest]

#include "flatline/protocol/swim.hpp"

#include <cstdio>
#include <cstdlib>
#include <memory>
#include <string>
#include <vector>

#include "flatline/sim/run.hpp"
#include "qos/measures.hpp"
#include "swim_baseline.hpp"
#include "timing.hpp"

namespace {

using namespace flatline;
using namespace flatline::bench;

constexpr std::uint32_t kMembers = 1000;
constexpr std::int64_t kSimulated = 900;  // seconds
constexpr std::int64_t kCrashEvery = 30;  // seconds

/// The world of the baseline.
scenario::Scenario swim_world(std::uint32_t members, std::int64_t simulated, std::uint64_t seed) {
  scenario::Scenario scenario;
  scenario.name = "swim";
  scenario.seed = seed;
  scenario.duration = seconds(simulated);
  scenario.world.cluster = world::Cluster({{"member", members}});
  random::Distribution& delay = scenario.world.default_link.delay.emplace();
  delay.family = random::Family::lognormal;
  delay.value = milliseconds(20);
  delay.shape = 0.6;
  delay.plus = milliseconds(5);
  scenario.world.default_link.loss = world::Loss{0.01, std::nullopt};
  const auto team = std::make_shared<protocol::SwimSettings>();
  team->members = scenario.world.cluster.find("member");
  team->ping_timeout = milliseconds(500);
  scenario.push.from = scenario.push.to = team->members;
  scenario.push.interval = team->pace();
  scenario.team = team;
  const std::int64_t crashes = simulated / kCrashEvery;
  for (std::int64_t i = 0; i < crashes; ++i) {
    world::ScheduledCrash crash;
    crash.node = team->members[static_cast<std::size_t>(i)];
    crash.at = scenario.duration * (i + 1) / (crashes + 1);
    scenario.world.faults.scheduled_crashes.push_back(crash);
  }
  return scenario;
}

struct Probes {
  double ns = 0;                  ///< CPU time of one.
  double first_s = 0, all_s = 0;  ///< Until the first, and all, know of a crash.
};

Probes flatline_run(std::uint32_t members, std::int64_t simulated, std::uint64_t seed) {
  const scenario::Scenario scenario = swim_world(members, simulated, seed);
  sim::JudgedSetting verdicts;
  verdicts.info = &scenario.team->verdicts();
  const sim::PreparedWorld world(scenario, Duration{});
  const double begin = cpu_seconds();
  const qos::Tally tally = sim::run_events(world, {verdicts}, {0, 0, members}, nullptr);
  const double elapsed = cpu_seconds() - begin;
  const std::size_t mean = qos::measure_index("crash_detection_time_mean_s");
  const auto seconds_of = [&](std::size_t row) {
    return qos::measure(tally, row, scenario.duration, 1)[mean].mean.value_or(0);
  };
  const std::size_t first = tally.pair_rows;
  return {elapsed * 1e9 / (static_cast<double>(members) * static_cast<double>(simulated)),
          seconds_of(first), seconds_of(first + 2)};
}

Probes baseline_run(std::uint64_t seed) {
  const double begin = cpu_seconds();
  const SwimResult result = run_swim_baseline(kMembers, kSimulated, kSimulated / kCrashEvery, seed);
  const double elapsed = cpu_seconds() - begin;
  return {elapsed * 1e9 / static_cast<double>(result.probes), result.first, result.all};
}

void print(const char* name, const std::vector<double>& ns, double ratio, const Probes& last) {
  std::printf("%-40s %10.0f %8.2f %10.2f %8.2f\n", name, median(ns), ratio, last.first_s,
              last.all_s);
}

}  // namespace

int main(int argc, char** argv) {
  const int rounds = argc > 1 ? std::atoi(argv[1]) : 5;
  const long largest = argc > 2 ? std::atol(argv[2]) : 60'000;
  if (rounds < 1 || largest < 2) {
    std::fprintf(stderr, "usage: bench_swim [rounds] [members of the largest]\n");
    return 2;
  }
  std::vector<double> obvious, ours, large, ratios, growths;
  Probes of_obvious, of_ours, of_large;
  for (int round = 0; round < rounds; ++round) {
    const auto seed = static_cast<std::uint64_t>(round + 1);
    of_obvious = baseline_run(seed);
    of_ours = flatline_run(kMembers, kSimulated, seed);
    of_large = flatline_run(static_cast<std::uint32_t>(largest), kSimulated / 15, seed);
    obvious.push_back(of_obvious.ns);
    ours.push_back(of_ours.ns);
    large.push_back(of_large.ns);
    ratios.push_back(of_obvious.ns / of_ours.ns);
    growths.push_back(of_obvious.ns / of_large.ns);
  }
  std::printf("%-40s %10s %8s %10s %8s\n", "", "ns/probe", "ratio", "first, s", "all, s");
  print("obvious C++, 1,000 members", obvious, 1, of_obvious);
  print("flatline, 1,000 members", ours, median(ratios), of_ours);
  print(("flatline, " + std::to_string(largest) + " members").c_str(), large, median(growths),
        of_large);
  std::printf("ratio: the obvious C++ of the same round / this\n");
  return 0;
}
