#pragma once
// What people run: whole sweeps by the flatline program. Each is held against the obvious C++ with
// one timeout, from the same round.

#include <functional>
#include <string>
#include <vector>

#include "grid_sweep.hpp"

namespace flatline::bench {

class Sweeps {
 public:
  /// Takes the lines that have `filter` in their name.
  explicit Sweeps(const std::string& filter);

  /// `obvious_ns` is what a heartbeat of the obvious C++ has just cost.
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
