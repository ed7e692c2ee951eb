#pragma once
// Draws a Waterfall.

#include "report/charts/charts.hpp"
#include "report/html/page_of_charts.hpp"

namespace flatline::report {

/// REQUIRES: it has a step, and one that takes time.
Chart draw_waterfall(const Waterfall& waterfall);

}  // namespace flatline::report
