#pragma once
// Draws the report's curves of detector settings as figures for a paper, in SVG and LaTeX.

#include <optional>
#include <string>
#include <vector>

#include "report/terms.hpp"

namespace flatline::report {

/// One figure as SVG and as LaTeX, used like the files of figure_svg() and figure_tex().
struct PrintedCurves {
  std::string svg, tex;
};

/// Figures of up to two rows of panels; none if no setting can be drawn. `is_wide` says whether a
/// figure spans two columns of a paper. By default it does if there are several panels. `grid` is
/// the conclusion's own grid, or the grid of another state of the same table.
std::vector<PrintedCurves> print_curves(const Grid& grid, const Conclusion& conclusion,
                                        std::optional<bool> is_wide, bool has_bands);

}  // namespace flatline::report
