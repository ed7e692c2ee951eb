// What each model of trouble costs a heartbeat: H1 with one of them at a time, on both engines,
// against plain H1, in runs so short that every heartbeat is simulated. All run in turns in one
// process; medians of CPU time count. Usage: bench_models [simulated seconds] [rounds]

#include <atomic>
#include <cstdio>
#include <cstdlib>

#include "h1_world.hpp"
#include "troubles.hpp"

namespace {

using namespace flatline;
using namespace flatline::bench;

struct Model {
  TroubleCase trouble;
  std::vector<double> event, stream;
};

using Engine = qos::Tally (*)(const sim::PreparedWorld&, const std::vector<sim::JudgedSetting>&,
                              const sim::Block&, const std::atomic<bool>*);

double ns_per_heartbeat(Engine engine, const sim::PreparedWorld& world, bool wall_clock) {
  std::vector<sim::JudgedSetting> settings{judged("fixed_timeout", "timeout", "3s")};
  settings[0].wall_clock = wall_clock;
  const double begin = cpu_seconds();
  const qos::Tally tally = engine(world, settings, {0, 0, kWorkers}, nullptr);
  const double elapsed = cpu_seconds() - begin;
  double heartbeats = 0;
  for (const auto& batch : tally.common) heartbeats += static_cast<double>(batch.heartbeats);
  return elapsed * 1e9 / heartbeats;
}

}  // namespace

int main(int argc, char** argv) {
  const long simulated = argc > 1 ? std::atol(argv[1]) : 10'000;
  const int rounds = argc > 2 ? std::atoi(argv[2]) : 5;
  if (simulated < 1000 || rounds < 1) {
    std::fprintf(stderr, "usage: bench_models [simulated seconds, at least 1000] [rounds]\n");
    return 2;
  }
  std::vector<Model> all{{{"plain H1", true, [](scenario::Scenario&) {}}, {}, {}}};
  for (const TroubleCase& trouble : troubles(minutes(10))) all.push_back({trouble, {}, {}});
  for (int round = 0; round < rounds; ++round) {
    for (Model& model : all) {
      scenario::Scenario scenario = h1(seconds(simulated));
      model.trouble.add(scenario);
      const sim::PreparedWorld world(scenario, seconds(5));
      model.event.push_back(ns_per_heartbeat(sim::run_events, world, model.trouble.wall_clock));
      model.stream.push_back(ns_per_heartbeat(sim::run_stream, world, model.trouble.wall_clock));
    }
  }
  std::printf("H1 with one model at a time, %ld s, %d rounds in turns, medians of CPU time\n",
              simulated, rounds);
  std::printf("%-34s %14s %8s %15s %8s\n", "ns per heartbeat", "stream engine", "x plain",
              "event engine", "x plain");
  const double stream = median(all.front().stream), event = median(all.front().event);
  for (const Model& model : all) {
    std::printf("%-34s %14.1f %8.2f %15.1f %8.2f\n", model.trouble.name, median(model.stream),
                median(model.stream) / stream, median(model.event), median(model.event) / event);
  }
  return 0;
}
