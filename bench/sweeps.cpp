#include "sweeps.hpp"

#include <algorithm>
#include <cstdio>

#include "cells.hpp"
#include "timing.hpp"

namespace flatline::bench {
namespace {

// The baseline shows its speed without running all 20 days. This time gives 4 million heartbeats.
constexpr double kObviousSeconds = 36'000;
constexpr double kObviousHeartbeats = 1e7;

GridSweep obvious_grid(Phi phi, std::uint64_t seed) {
  const double begin = cpu_seconds();
  const GridResult result = run_grid_baseline(phi, kObviousSeconds, seed);
  return {result, {cpu_seconds() - begin, 0}};
}

double ns_of(const GridSweep& sweep) {
  return sweep.cost.cpu_seconds * 1e9 / static_cast<double>(sweep.result.heartbeats);
}

void print_grid(const std::string& name, double ns, double ratio, const GridResult& result) {
  const auto heartbeats = static_cast<double>(result.heartbeats);
  std::printf("%-40s %8.2f %7.2f %10.3g %11.1f\n", name.c_str(), ns, ratio,
              static_cast<double>(result.mistakes) / heartbeats, result.detection_seconds);
}

}  // namespace

Sweeps::Sweeps(const std::string& filter)
    : grids_{{"the grid, phi_exponential", Phi::exponential},
             {"the grid, phi_normal", Phi::normal}},
      cells_{{"10,000 cells", [] { return cost_of_cells(FLATLINE_PROGRAM); }},
             {"the page of 200,000 rows", [] { return cost_of_page(FLATLINE_PROGRAM); }, true}} {
  const auto is_left_out = [&](const auto& line) {
    return line.name.find(filter) == std::string::npos;
  };
  std::erase_if(grids_, is_left_out);
  std::erase_if(cells_, is_left_out);
}

void Sweeps::run_round(double obvious_ns) {
  for (Grid& grid : grids_) {
    grid.ours = sweep_grid(FLATLINE_PROGRAM, FLATLINE_GRID, grid.phi);
    grid.obvious = obvious_grid(grid.phi, grid.ns.size() + 1);
    grid.ns.push_back(ns_of(grid.ours));
    grid.ratio.push_back(obvious_ns / ns_of(grid.ours));
    grid.obvious_ns.push_back(ns_of(grid.obvious));
    grid.obvious_ratio.push_back(obvious_ns / ns_of(grid.obvious));
    grid.direct.push_back(ns_of(grid.obvious) / ns_of(grid.ours));
  }
  for (Cells& cells : cells_) {
    if (cells.only_once && !cells.seconds.empty()) continue;
    const ProcessCost cost = cells.run();
    cells.seconds.push_back(cost.cpu_seconds);
    cells.ratio.push_back(cost.cpu_seconds / (obvious_ns * 1e-9 * kObviousHeartbeats));
    cells.megabytes = std::max(cells.megabytes, cost.peak_megabytes);
  }
}

void Sweeps::print_grids() const {
  if (grids_.empty()) return;
  std::printf("%-40s %8s %7s %10s %11s\n", "grid.json: 52 settings", "ns", "ratio", "mistakes",
              "detection");
  for (const Grid& grid : grids_) {
    print_grid(grid.name, median(grid.ns), median(grid.ratio), grid.ours.result);
    print_grid("  the same grid in obvious C++", median(grid.obvious_ns),
               median(grid.obvious_ratio), grid.obvious.result);
    std::printf("  flatline is %.1f times as fast as that\n", median(grid.direct));
  }
  std::printf(
      "ns and mistakes: for each heartbeat. Mistakes and mean detection times (s) are\n"
      "sums over all settings; they show that both programs simulate the same.\n\n");
}

void Sweeps::print_cells() const {
  if (cells_.empty()) return;
  std::printf("\n%-40s %8s %7s %10s\n", "", "seconds", "share", "peak MB");
  for (const Cells& cells : cells_) {
    std::printf("%-40s %8.2f %7.2f %10.0f\n", cells.name.c_str(), median(cells.seconds),
                median(cells.ratio), cells.megabytes);
  }
  std::printf("share: of the time of 10 million heartbeats of the obvious C++\n");
}

}  // namespace flatline::bench
