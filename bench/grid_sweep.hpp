#pragma once
// The sweep of grid.json by the flatline program: a whole process, with its tables on disk.

#include <string>

#include "grid_baseline.hpp"
#include "process.hpp"

namespace flatline::bench {

struct GridSweep {
  GridResult result;
  ProcessCost cost;
};

/// Sweeps a scenario with an axis `interval`. `program` is the path of flatline.
GridSweep sweep_file(const std::string& program, const std::string& scenario);

/// `program` is the path of flatline, and `scenario` that of grid.json.
GridSweep sweep_grid(const std::string& program, const std::string& scenario, Phi phi);

}  // namespace flatline::bench
