#pragma once
// The curves of the page, for print.

#include <optional>
#include <string>
#include <vector>

#include "flatline/report/conclusion.hpp"

namespace flatline::report {

/// One figure in two forms, as figure_svg() and figure_tex() have them.
struct PrintedCurves {
  std::string svg, tex;
};

/// Figures of up to two rows of panels; none if no setting can be drawn. `is_wide`: two columns of
/// a paper. Without it, several panels take two columns. `grid` is that of the conclusion, or that
/// of another state of the same table.
std::vector<PrintedCurves> print_curves(const Grid& grid, const Conclusion& conclusion,
                                        std::optional<bool> is_wide, bool has_bands);

}  // namespace flatline::report
