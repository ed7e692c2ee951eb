#pragma once
// A slider over settings, with the chart in which it moves a point.

#include "report/charts/charts.hpp"
#include "report/html/page_of_charts.hpp"

namespace flatline::report {

/// What faster settings cost, as a file and for a page on a desk.
Chart slider_chart(const Slider& slider);

/// Slider, figures and chart, for a page; without scripts they show the chosen setting.
std::string slider_html(const Slider& slider);

}  // namespace flatline::report
