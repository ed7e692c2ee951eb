#pragma once
// A fitted trace as a page of charts.

#include <string>
#include <vector>

#include "flatline/fit/trace_fit.hpp"
#include "flatline/report/page_of_charts.hpp"
#include "recordings/fit_charts.hpp"

namespace flatline::study {

/// Every number that was fitted, by the part that it belongs to.
std::vector<PartNumbers> numbers_by_part(const fit::TraceFit& fit);

/// `file`: the trace's name.
report::ChartPage page_of(const fit::TraceFit& fit, const std::string& file);

}  // namespace flatline::study
