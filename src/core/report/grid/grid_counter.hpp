#pragma once
// The counter of failed checks in a grid of `pull`. Its own columns only repeat the axes of the
// world, and the axes `fall` and `rise` mean nothing to the detectors beside it.

#include <string>

#include "report/grid/grid.hpp"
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

bool is_counter(const Grid& grid, const GridDetector& detector);

/// The keys of `pull` if the point is one of its counter; else null.
const Pulling* pulling_of(const Grid& grid, const GridPoint& point);

/// Removes the points of an idle counter, and those that repeat another detector's point for a
/// further `fall` or `rise`. `counter` is the value of GridPoint::detector for the counter.
void drop_meaningless(Grid& grid, std::uint32_t counter);

/// "wait 2 s, fall 3, every 5 s". REQUIRES: pulling_of() gives the keys.
std::string counter_name(const Grid& grid, const GridPoint& point);

/// "Ping every 25 s, and wait 50 s for the answer". REQUIRES: the same.
std::string ping_recommendation(const Grid& grid, const GridPoint& point);

}  // namespace flatline::report
