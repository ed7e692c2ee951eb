#pragma once
// Points as figures: a row of panels for each condition, and a line for each detector.

#include <string>
#include <vector>

#include "flatline/report/figure.hpp"
#include "paper/points.hpp"

namespace flatline::study {

/// A figure for every four conditions. What they leave out is added to `remarks`. Throws Failure if
/// no point has a place on logarithmic axes.
std::vector<report::Figure> panels_of(const PaperPoints& all, const FigureRequest& request,
                                      std::vector<std::string>& remarks);

}  // namespace flatline::study
