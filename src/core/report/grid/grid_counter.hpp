#pragma once
// The counter of failed checks in a grid of `pull`. Its own columns only repeat the axes of the
// world, and the axes `fall` and `rise` mean nothing to the detectors beside it.

#include <string>

#include "flatline/report/grid.hpp"
#include "report/input/facts.hpp"

namespace flatline::report {

/// The default if the grid has none.
const Facts& facts_about(const Grid& grid);

/// "false alarm" or "disconnect".
inline std::string alarm_word(const Grid& grid) {
  return facts_about(grid).alarm();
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
