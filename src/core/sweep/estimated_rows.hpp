#pragma once
// Adds an estimate to rows that were only counted. Neither their run nor their crash experiments
// are repeated.

#include <optional>
#include <string>

#include "sweep/estimated.hpp"

namespace flatline::sweep {

/// The lines of world `w` under cell_columns(plan). `counted` is cells.csv of the same plan without
/// "down_to", and the world's rows begin at `first`. Empty if `go_on` stops the work.
std::optional<std::string> estimated_lines(const Plan& plan, std::size_t w,
                                           const results::Table& counted, std::size_t first,
                                           const rare::GoOn& go_on, Cores& cores);

}  // namespace flatline::sweep
