#pragma once
// The counter of failed checks in a grid of `pull`. Its own columns only repeat the axes of the
// world, and the axes `fall` and `rise` mean nothing to the detectors beside it.

#include <string>

#include "conclusion/grid/grid.hpp"

namespace flatline::conclusion {

bool is_counter(const Grid& grid, const GridDetector& detector);

/// The keys of `pull` if the point is one of its counter; else null.
const Pulling* pulling_of(const Grid& grid, const MeasuredSetting& point);

/// Removes the points of an idle counter, and those that repeat another detector's point for a
/// further `fall` or `rise`. `counter` is the value of MeasuredSetting::detector for the counter.
void drop_meaningless(Grid& grid, std::uint32_t counter);

/// "wait 2 s, fall 3, every 5 s". REQUIRES: pulling_of() gives the keys.
std::string counter_name(const Grid& grid, const MeasuredSetting& point);

/// The value of a key in a setting: "25 s".
std::string format_key(const Grid& grid, const MeasuredSetting& point, const PullKey& key);

/// What else varies, such as "retries 2".
std::vector<std::string> further_knobs(const Grid& grid, const MeasuredSetting& point,
                                       const Pulling& pull);

}  // namespace flatline::conclusion
