#pragma once
// The curves of the page as figures.

#include <vector>

#include "flatline/paper/figure.hpp"
#include "paper/points.hpp"

namespace flatline::study {

/// curves.svg and curves.tex, then curves-2.svg and so on, of the settings among `all`. None for a
/// folder in which no detector has several settings. Throws Failure.
std::vector<SideFile> curve_files(const PaperPoints& all, const FigureRequest& request);

}  // namespace flatline::study
