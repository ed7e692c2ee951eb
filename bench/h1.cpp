// The benchmark of simulations: the grid, the world H1 with each trouble, and many cells. H1 has
// 100 workers that push to one monitor, interval 1 s +-10 %, delay 5 ms + lognormal(20 ms, 0.6),
// loss 1 %, timeout 3 s. Its obvious C++ is the measure of all lines, and runs in turns with them;
// medians of CPU time count. Usage: bench_h1 [simulated seconds] [rounds] [part of a line's name]
// The default for H1 is 10^9 heartbeats. Lines that simulate every heartbeat take 2 million.

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <functional>
#include <string>
#include <vector>

#include "base/text.hpp"
#include "baseline.hpp"
#include "flatline/sim/run.hpp"
#include "h1_world.hpp"
#include "random/instruction_set.hpp"
#include "sweeps.hpp"
#include "troubles.hpp"

namespace {

using namespace flatline;
using namespace flatline::bench;

std::vector<sim::JudgedSetting> timeouts(int count) {
  std::vector<sim::JudgedSetting> settings;
  for (int i = 0; i < count; ++i) {
    settings.push_back(
        judged("fixed_timeout", "timeout", format_duration(seconds(3) + milliseconds(50) * i)));
  }
  return settings;
}

// 64 timeouts, and 64 thresholds each of normal phi, exponential phi and Chen's NFD-E.
std::vector<sim::JudgedSetting> four_families() {
  std::vector<sim::JudgedSetting> settings = timeouts(64);
  for (int i = 0; i < 64; ++i) {
    const std::string threshold = format_number(1 + 0.25 * i);
    settings.push_back(judged("phi_normal", "threshold", threshold));
    settings.push_back(judged("phi_exponential", "threshold", threshold));
    settings.push_back(judged("nfd_e", "safety_margin",
                              format_duration(milliseconds(200) + milliseconds(50) * i)));
  }
  return settings;
}

// H1 with beats on a grid: with gaps drawn one by one Chen's detector loses track of the sender,
// and most of its margins suspect at every beat.
void put_on_grid(scenario::Scenario& scenario) {
  scenario.push.jitter_of = protocol::JitterOf::grid;
}

struct Timed {
  double ns_per_heartbeat = 0;
  double mistakes_per_heartbeat = 0;
  double heartbeats = 0;
};

using Engine = qos::Tally (*)(const sim::PreparedWorld&, const std::vector<sim::JudgedSetting>&,
                              const sim::Block&, const std::atomic<bool>*);

Timed flatline_run(Engine engine, const sim::PreparedWorld& world,
                   const std::vector<sim::JudgedSetting>& settings) {
  const double begin = cpu_seconds();
  const qos::Tally tally = engine(world, settings, {0, 0, kWorkers}, nullptr);
  const double elapsed = cpu_seconds() - begin;
  double heartbeats = 0, mistakes = 0;
  for (const auto& batch : tally.common) heartbeats += static_cast<double>(batch.heartbeats);
  for (const auto& batch : tally.rows[0].batches) mistakes += static_cast<double>(batch.mistakes);
  return {elapsed * 1e9 / heartbeats, mistakes / heartbeats, heartbeats};
}

Timed baseline_run(double simulated, std::uint64_t seed) {
  const double begin = cpu_seconds();
  const BaselineResult result = run_baseline(kWorkers, simulated, seed);
  const double elapsed = cpu_seconds() - begin;
  const auto heartbeats = static_cast<double>(result.heartbeats);
  return {elapsed * 1e9 / heartbeats, static_cast<double>(result.mistakes) / heartbeats,
          heartbeats};
}

// One line of the table.
struct Work {
  std::string name;
  Engine engine;
  std::vector<sim::JudgedSetting> settings;
  bool is_long = false;  // It passes over calm time, so it gets the whole run.
  std::function<void(scenario::Scenario&)> change = [](scenario::Scenario&) {};
  random::InstructionSet instructions = random::instruction_set();
  std::vector<double> ns = {}, ratio = {};
  Timed last = {};
};

std::vector<Work> all_works() {
  const Engine stream = sim::run_stream;
  std::vector<Work> works{
      {"event engine, 1 timeout", sim::run_events, timeouts(1)},
      {"event engine, 64 timeouts", sim::run_events, timeouts(64)},
      {"stream engine, 1 timeout", stream, timeouts(1), true},
      {"stream engine, 64 timeouts", stream, timeouts(64), true},
      {"stream engine, 1000 timeouts", stream, timeouts(1000), true},
      {"stream engine, a timeout of 1.5 s",
       stream,
       {judged("fixed_timeout", "timeout", "1.5s")},
       true},
      {"stream engine, akka", stream, {judged("akka", "threshold", "8")}, true},
      {"stream engine, cassandra",
       stream,
       {judged("cassandra", "phi_convict_threshold", "8")},
       true},
      {"stream engine, 64 timeouts + 192 of phi and Chen", stream, four_families()},
      {"stream engine, the same on a grid", stream, four_families(), false, put_on_grid},
      {"stream engine, detection times of all heartbeats", stream, timeouts(1), false,
       [](scenario::Scenario& scenario) { scenario.times_all = true; }}};
  for (const random::InstructionSet set : random::available_instruction_sets()) {
    if (set == random::instruction_set()) continue;
    works.push_back(
        {"stream engine, instructions: " + std::string(name_of(set)), stream, timeouts(1), true});
    works.back().instructions = set;
  }
  for (const TroubleCase& trouble : troubles(days(1))) {
    works.push_back(
        {std::string("with ") + trouble.name, stream, timeouts(1), trouble.has_calm, trouble.add});
    works.back().settings[0].wall_clock = trouble.wall_clock;
  }
  return works;
}

Timed run_for(const Work& work, long simulated) {
  scenario::Scenario scenario = h1(seconds(simulated));
  work.change(scenario);
  random::use_instruction_set(work.instructions);
  const sim::PreparedWorld world(scenario, seconds(5));
  return flatline_run(work.engine, world, work.settings);
}

// So many seconds of H1 are enough for what simulates every heartbeat.
constexpr long kShortRun = 20'000;

void print(const std::vector<Work>& works, const std::vector<double>& baseline, const Timed& slow) {
  const auto line = [](const std::string& name, double ns, double ratio, const Timed& timed) {
    std::printf("%-48s %7.2f %7.2f %8.3g %6.0e\n", name.c_str(), ns, ratio,
                timed.mistakes_per_heartbeat, timed.heartbeats);
  };
  std::printf("%-48s %7s %7s %8s %6s\n", "H1", "ns", "ratio", "mistakes", "beats");
  line("obvious C++ (std::priority_queue, mt19937_64)", median(baseline), 1, slow);
  for (const Work& work : works) line(work.name, median(work.ns), median(work.ratio), work.last);
  std::printf(
      "ratio: the obvious C++ with one timeout, of the same round, over this\n"
      "mistakes: for each heartbeat; with one timeout of 3 s, 5.00e-05 is exact\n"
      "with ...: stream engine, 1 timeout; trouble that comes and goes does so once a\n"
      "day on each node or link\n");
}

void run_all(long simulated, int rounds, const std::string& filter) {
  std::vector<Work> works = all_works();
  std::erase_if(works,
                [&](const Work& work) { return work.name.find(filter) == std::string::npos; });
  Sweeps sweeps(filter);
  const long short_run = std::min(simulated, kShortRun);
  std::vector<double> baseline;
  Timed slow;
  for (int round = 0; round < rounds; ++round) {
    slow = baseline_run(static_cast<double>(short_run), static_cast<std::uint64_t>(round) + 1);
    baseline.push_back(slow.ns_per_heartbeat);
    sweeps.run_round(slow.ns_per_heartbeat);
    for (Work& work : works) {
      work.last = run_for(work, work.is_long ? simulated : short_run);
      work.ns.push_back(work.last.ns_per_heartbeat);
      work.ratio.push_back(slow.ns_per_heartbeat / work.last.ns_per_heartbeat);
    }
  }
  std::printf("%d rounds in turns, medians of CPU time; H1 over %ld s\n\n", rounds, simulated);
  sweeps.print_grids();
  print(works, baseline, slow);
  sweeps.print_cells();
}

}  // namespace

int main(int argc, char** argv) {
  const long simulated = argc > 1 ? std::atol(argv[1]) : 10'000'000;
  const int rounds = argc > 2 ? std::atoi(argv[2]) : 3;
  if (simulated < 1000 || rounds < 1) {
    std::fprintf(stderr, "usage: bench_h1 [simulated seconds, at least 1000] [rounds] [name]\n");
    return 2;
  }
  try {
    run_all(simulated, rounds, argc > 3 ? argv[3] : "");
  } catch (const std::exception& error) {
    std::fprintf(stderr, "bench_h1: %s\n", error.what());
    return 1;
  }
  return 0;
}
