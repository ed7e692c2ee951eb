#pragma once
// The entries of a list `watch` that share no node make one system. Each has rows of its own, but
// the cluster has the false alarms and the messages of all.

#include "conclusion/grid/grid.hpp"

namespace flatline::conclusion {

/// Adds the other entries to each point's figures of the cluster. A point that goes with several
/// settings of another entry gets the least of them. Other grids stay as they are.
void add_up_entries(Grid& grid);
/// The same for the rate of the points between the listed settings, if the limit is per cluster.
void add_up_lines(const Grid& grid, MeasuredLines& lines);

}  // namespace flatline::conclusion
