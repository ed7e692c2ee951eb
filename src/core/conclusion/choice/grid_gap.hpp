#pragma once
// Finds untried parameter values next to a sweep's recommended setting, where a better one may lie.

#include <optional>

#include "conclusion/choice/decision.hpp"

namespace flatline::conclusion {

/// Values of one parameter that were not tried, and where a better setting may lie.
struct GridGap {
  std::size_t parameter = 0;
  /// The next value on the better side, which fails. Empty if the choice lies at the edge.
  std::optional<GridValue> neighbour;
  GridValue chosen;
  bool is_below = true;  ///< The untried values are smaller than the chosen one.
  bool is_tied = false;  ///< Another parameter varies together with this one.
};

/// The gap of the choice's dial. Empty if the grid is fine enough there, or if there is no choice.
std::optional<GridGap> gap_beside_choice(const Decision& decision);

/// A setting with at most so many neighbours below and above it on its line, by the dial.
std::vector<MeasuredSetting> line_around(const Grid& grid, const MeasuredSetting& point, int below,
                                         int above);

}  // namespace flatline::conclusion
