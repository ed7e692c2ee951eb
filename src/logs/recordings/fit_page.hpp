#pragma once
// A fitted trace as a page of charts.

#include <string>
#include <vector>

#include "fit/trace_fit.hpp"
#include "recordings/fit_charts.hpp"
#include "recordings/fit_scenario.hpp"
#include "report/html/page_of_charts.hpp"

namespace flatline::study {

/// Every number that was fitted, by the part that it belongs to.
std::vector<PartNumbers> numbers_by_part(const fit::TraceFit& fit,
                                         const std::vector<FittedLink>& links = {});

/// `file`: the trace's name. `links`: as in scenario_of().
report::ChartPage page_of(const fit::TraceFit& fit, const std::string& file, bool is_round_trip,
                          Duration longest_silence, const std::vector<FittedLink>& links);

}  // namespace flatline::study
