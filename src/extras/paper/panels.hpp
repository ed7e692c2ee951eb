#pragma once
// Arranges points as figures: a row of panels for each condition, and a line for each detector.

#include <string>
#include <vector>

#include "paper/points.hpp"
#include "report/charts/grid_panels.hpp"
#include "report/print/figure.hpp"

namespace flatline::study {

/// One figure for every four conditions. Adds notes on omitted data to `remarks`. Throws Failure if
/// no point can be drawn on logarithmic axes.
std::vector<report::Figure> panels_of(const PaperPoints& all, const FigureRequest& request,
                                      std::vector<std::string>& remarks);

}  // namespace flatline::study
