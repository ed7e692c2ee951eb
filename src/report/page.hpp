#pragma once
// A folder of results as one page.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "charts.hpp"
#include "flatline/report/page_of_charts.hpp"
#include "flatline/report/source.hpp"

namespace flatline::report {

/// Everything that a report shows.
struct Report {
  Source source;
  Rows rows;
  std::string state;  ///< The state that words and charts speak of.
  std::vector<TradeGroup> groups;
  std::vector<Curve> curves;
  Timeline timeline;
  std::optional<LineChart> reaction;
};

/// What was done about nodes that were held dead, of the events in timeline.csv: how many there
/// were at a time. Nothing if nobody acted.
std::optional<LineChart> reaction_chart(const results::Table& events);

/// The two figures in which papers compare detectors: mistake rate and query accuracy against
/// detection time, a line for each, for the first conditions. None unless two detectors have
/// several settings each.
std::vector<LineChart> detector_charts(const Rows& rows, const std::vector<TradeGroup>& groups);

/// The state that counts (results::judged_state) among those of all rows.
std::string main_state(const Rows& rows);

/// Its charts in their order, and its page without them.
std::vector<Chart> charts_of(const Report& report);
ChartPage page_of(const Report& report);

/// The rows as a table, the best ones marked; says what it left out.
PageTable table_of(const Report& report);

/// The HTML of a page with these charts. `has_files`: they lie beside it, too.
std::string page_html(const ChartPage& page, const std::vector<Chart>& charts, bool has_files);

/// Writes it with its charts into a folder that exists.
Result<WrittenPage> write_page(const std::string& folder, const ChartPage& page,
                               std::vector<Chart> charts);

}  // namespace flatline::report
