#pragma once
// What the false alarms, the conditions and the pings of a grid are called.

#include <string>

#include "conclusion/grid/grid_counter.hpp"
#include "report/terms.hpp"
#include "results/consequence.hpp"

namespace flatline::report {

/// What all settings of the grid do in this state. If they differ, they merely detect.
inline const results::Consequence& consequence_in(const Grid& grid, const std::string& state) {
  const results::Consequence* common = nullptr;
  for (const GridDetector& detector : grid.detectors) {
    const results::Consequence* own = &results::consequence_of(detector.kind, state);
    const bool differs = common != nullptr && common != own;
    if (differs && state != "replaced") return results::kMereDetection;
    // An election is a failover too.
    if (!differs || detector.kind != "raft") common = own;
  }
  return common != nullptr ? *common : results::kMereDetection;
}

/// "false alarm", "disconnect" or "needless election".
inline std::string alarm_word(const Grid& grid) {
  const Facts& facts = grid.facts;
  return facts.disconnects() ? facts.alarm() : consequence_in(grid, grid.state).alarm;
}

/// Whether the rates are those of a cluster's one leader, and not of each node.
inline bool is_of_leader(const Grid& grid) {
  return grid.state == "replaced";
}

/// "group" if the conditions are just the entries of `watch`, and else "condition".
inline std::string condition_word(const Grid& grid) {
  const results::WatchEntries& entries = grid.facts.entries;
  return entries.is_system && entries.all.size() == grid.conditions.size() ? "group" : "condition";
}

/// " under every condition", " for some group". Empty if no condition varies.
inline std::string under(const Grid& grid, const std::string& which) {
  if (grid.conditions.size() == 1) return "";
  return (condition_word(grid) == "group" ? " for " : " under ") + which + " " +
         condition_word(grid);
}

/// "Ping every 25 s, and wait 50 s for the answer". REQUIRES: the same.
std::string ping_recommendation(const Grid& grid, const MeasuredSetting& point);

}  // namespace flatline::report
