#pragma once
// The time that is lost against the wait, with its two parts.

#include <optional>

#include "report/html/page_of_charts.hpp"
#include "report/terms.hpp"

namespace flatline::report {

/// Along the line of the choice. Empty unless costs have chosen among the values of a wait.
std::optional<LineChart> lost_time_chart(const Conclusion& conclusion);

}  // namespace flatline::report
