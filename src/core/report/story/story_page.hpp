// Renders the timeline of one simulated run (its "story") as charts and HTML, for a page of its own
// and for the report of a results folder.
#pragma once

#include <string>
#include <vector>

#include "report/charts/charts.hpp"
#include "report/story/story_view.hpp"

namespace flatline::report {

Chart lane_chart(const LaneChart& lanes);
std::vector<Chart> close_up_charts(const Story& story);

/// What was simulated, as one paragraph.
std::string simulated_html(const Story& story);
/// The chart of the run, the table and the close-ups. It adds those charts to `charts`.
std::string story_html(const Story& story, std::vector<Chart>& charts);

}  // namespace flatline::report
