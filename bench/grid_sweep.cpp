#include "grid_sweep.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <map>
#include <sstream>
#include <stdexcept>
#include <vector>

namespace flatline::bench {
namespace {

// No field of this table holds a comma.
std::vector<std::string> fields_of(const std::string& line) {
  std::vector<std::string> fields;
  std::istringstream text(line);
  for (std::string field; std::getline(text, field, ',');) fields.push_back(field);
  return fields;
}

GridResult sums_of(const std::string& cells) {
  std::ifstream table(cells);
  std::string line;
  std::getline(table, line);
  const std::vector<std::string> names = fields_of(line);
  GridResult result;
  std::map<double, std::uint64_t> heartbeats;  // by interval: its settings share them
  while (std::getline(table, line)) {
    const std::vector<std::string> fields = fields_of(line);
    const auto number = [&](const char* name) {
      const auto column = std::find(names.begin(), names.end(), name) - names.begin();
      return std::stod(fields.at(static_cast<std::size_t>(column)));
    };
    heartbeats[number("interval_s")] = static_cast<std::uint64_t>(number("heartbeats"));
    result.mistakes += static_cast<std::uint64_t>(number("mistakes"));
    result.detection_seconds += number("detection_time_mean_s");
  }
  for (const auto& [interval, count] : heartbeats) result.heartbeats += count;
  return result;
}

}  // namespace

GridSweep sweep_file(const std::string& program, const std::string& scenario) {
  const TemporaryFolder folder;
  const ProcessCost cost = cost_of(
      {program, "sweep", scenario, "--down-to", "none", "-j1", "-q", "--out", folder / "out"});
  return {sums_of(folder / "out/cells.csv"), cost};
}

GridSweep sweep_grid(const std::string& program, const std::string& scenario, Phi phi) {
  std::ifstream file(scenario);
  if (!file) throw std::runtime_error("cannot read " + scenario);
  std::string text{std::istreambuf_iterator<char>(file), {}};
  const std::string detector = "phi_exponential";
  if (phi == Phi::normal) text.replace(text.find(detector), detector.size(), "phi_normal");
  const TemporaryFolder folder;
  std::ofstream(folder / "grid.json") << text;
  return sweep_file(program, folder / "grid.json");
}

}  // namespace flatline::bench
