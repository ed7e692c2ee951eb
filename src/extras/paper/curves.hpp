#pragma once
// Exports the curves of the HTML report as SVG and LaTeX figures for a paper.

#include <vector>

#include "paper/figure.hpp"
#include "paper/points.hpp"

namespace flatline::study {

/// The files curves.svg and curves.tex, then curves-2.svg and so on, for the settings in `all`. A
/// folder gets none unless one of its detectors has several settings. Throws Failure.
std::vector<report::SideFile> curve_files(const PaperPoints& all, const FigureRequest& request);

}  // namespace flatline::study
