#pragma once
// Times whole sweeps by the flatline program. Each is compared with the straightforward C++
// baseline for one timeout, timed in the same round.

#include <functional>
#include <string>
#include <vector>

#include "grid_sweep.hpp"

namespace flatline::bench {

class Sweeps {
 public:
  /// Takes the lines that have `filter` in their name.
  explicit Sweeps(const std::string& filter);

  /// `obvious_ns`: the cost of one heartbeat in the baseline, as measured in this round.
  void run_round(double obvious_ns);
  void print_grids() const;
  void print_cells() const;

 private:
  struct Grid {
    std::string name;
    Phi phi = Phi::exponential;
    std::vector<double> ns = {}, ratio = {}, obvious_ns = {}, obvious_ratio = {}, direct = {};
    GridSweep ours = {}, obvious = {};
  };
  struct Cells {
    std::string name;
    std::function<ProcessCost()> run;
    bool only_once = false;
    std::vector<double> seconds = {}, ratio = {};
    double megabytes = 0;
  };

  std::vector<Grid> grids_;
  std::vector<Cells> cells_;
};

}  // namespace flatline::bench
