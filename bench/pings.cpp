// Ping and wait over tcp: a whole sweep of pings.json beside the obvious C++ of baseline.hpp.

#include <cstdio>
#include <cstdlib>
#include <exception>
#include <vector>

#include "baseline.hpp"
#include "grid_sweep.hpp"
#include "timing.hpp"

namespace flatline::bench {
namespace {

double baseline_ns(int round) {
  constexpr int kWorkers = 100;
  constexpr double kSeconds = 20'000;
  const double begin = cpu_seconds();
  const BaselineResult done = run_baseline(kWorkers, kSeconds, static_cast<std::uint64_t>(round));
  return (cpu_seconds() - begin) * 1e9 / static_cast<double>(done.heartbeats);
}

void run_rounds(int rounds, const char* program) {
  std::vector<double> baselines, pings, ratios;
  GridSweep last;
  for (int round = 1; round <= rounds; ++round) {
    baselines.push_back(baseline_ns(round));
    last = sweep_file(program, FLATLINE_PINGS);
    pings.push_back(last.cost.cpu_seconds * 1e9 / static_cast<double>(last.result.heartbeats));
    ratios.push_back(baselines.back() / pings.back());
  }
  std::printf("%d rounds in turns, medians of CPU time\n\n", rounds);
  std::printf("obvious C++, one timeout    %7.1f ns for each heartbeat\n", median(baselines));
  std::printf("flatline sweep, six waits   %7.1f ns for each ping of the two intervals\n",
              median(pings));
  std::printf("ratio                       %7.2f\n\n", median(ratios));
  std::printf("%.3g pings, %.0f false alarms in all settings\n",
              static_cast<double>(last.result.heartbeats),
              static_cast<double>(last.result.mistakes));
}

}  // namespace
}  // namespace flatline::bench

int main(int argc, char** argv) {
  const int rounds = argc > 1 ? std::atoi(argv[1]) : 5;
  if (rounds < 1) {
    std::fprintf(stderr, "usage: bench_pings [rounds] [another flatline program]\n");
    return 2;
  }
  try {
    flatline::bench::run_rounds(rounds, argc > 2 ? argv[2] : FLATLINE_PROGRAM);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "bench_pings: %s\n", error.what());
    return 1;
  }
  return 0;
}
