#pragma once
// The curves of the page, for print.

#include <optional>
#include <string>
#include <vector>

#include "flatline/report/grid.hpp"

namespace flatline::report {

/// One figure in two forms, as figure_svg() and figure_tex() have them.
struct PrintedCurves {
  std::string svg, tex;
};

/// Figures of up to two rows of panels; none if no setting can be drawn. `is_wide`: two columns of
/// a paper. Without it, several panels take two columns.
std::vector<PrintedCurves> print_curves(const Grid& grid, std::optional<bool> is_wide,
                                        bool has_bands);

}  // namespace flatline::report
