#pragma once
// What many cells cost when there is almost nothing to simulate: whole processes of the flatline
// program, with their tables on disk. Each world has 2 nodes, 10 minutes and 1,000 timeouts.

#include <string>

#include "process.hpp"

namespace flatline::bench {

/// `flatline sweep -j1` over `losses` loss rates: 10,000 cells by default. `program` is the path of
/// flatline. The files lie in a temporary folder. Throws std::runtime_error if the program fails.
ProcessCost cost_of_cells(const std::string& program, int losses = 10);

/// `flatline report` of such a sweep, without the sweep itself: 200,000 rows by default. They need
/// 5 GB of disk for a moment.
ProcessCost cost_of_page(const std::string& program, int losses = 200);

}  // namespace flatline::bench
