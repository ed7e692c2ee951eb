#pragma once
// Draws a Waterfall.

#include "flatline/report/page_of_charts.hpp"
#include "report/charts/charts.hpp"

namespace flatline::report {

/// REQUIRES: it has a step, and one that takes time.
Chart draw_waterfall(const Waterfall& waterfall);

}  // namespace flatline::report
