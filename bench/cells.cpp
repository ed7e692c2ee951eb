// Measures the time and memory that a sweep needs for very many settings with little to simulate.
#include "cells.hpp"

#include <fstream>

namespace flatline::bench {
namespace {

ProcessCost sweep_into(const TemporaryFolder& folder, const std::string& program, int losses) {
  std::ofstream(folder / "cells.json") << R"({
  "name": "many cells",
  "duration": "10m",
  "nodes": {"worker": 1, "monitor": 1},
  "link": {"delay": {"lognormal": {"median": "20ms", "sigma": 0.6}, "plus": "5ms"}, "loss": 0.01},
  "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s", "jitter": {"ratio": 0.1}}},
  "detectors": [{"fixed_timeout": {"timeout": "3s"}}],
  "sweep": {
    "loss": {"from": 0.001, "to": 0.2, "scale": "log", "points": )" +
                                              std::to_string(losses) + R"(},
    "timeout": {"from": "1.1s", "to": "30s", "scale": "log", "points": 1000}
  }
})";
  return cost_of({program, "sweep", folder / "cells.json", "--down-to", "none", "-j1", "-q",
                  "--out", folder / "out"});
}

}  // namespace

ProcessCost cost_of_cells(const std::string& program, int losses) {
  return sweep_into(TemporaryFolder(), program, losses);
}

ProcessCost cost_of_page(const std::string& program, int losses) {
  const TemporaryFolder folder;
  sweep_into(folder, program, losses);
  return cost_of({program, "report", folder / "out", "-q"});
}

}  // namespace flatline::bench
