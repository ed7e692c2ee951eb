#pragma once
// Draws a BarChart.

#include "report/charts/charts.hpp"
#include "report/html/page_of_charts.hpp"

namespace flatline::report {

/// The CSS classes of a series of bars. Once the colours run out, they repeat in a faint form.
std::string bar_css(std::size_t series);

/// The drawing. Without a bar there is none, and the caption says so.
Chart draw_bar_chart(const BarChart& chart);

}  // namespace flatline::report
