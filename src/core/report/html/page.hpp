#pragma once
// A folder of results as one page.

#include <optional>
#include <string>
#include <vector>

#include "report/charts/charts.hpp"
#include "report/charts/curves.hpp"
#include "report/charts/trade_off.hpp"
#include "report/html/page_of_charts.hpp"
#include "report/html/report.hpp"
#include "report/html/shown_alarm.hpp"

namespace flatline::report {

/// The file of the chart with all curves.
inline constexpr const char* kCurvesChart = "latency_mistakes.svg";

/// A setting, and the share of each of Rows::causes in its false alarms.
struct CausesOf {
  MeasuredSetting point;
  std::vector<double> shares;
};

/// Everything that a report shows.
struct Report {
  const Conclusion& conclusion;
  const std::vector<Episode>& episodes;
  std::vector<MeasuredSetting> featured;  ///< The few settings that are shown in detail.
  Rows rows = {};                   ///< All rows of a small table, and a sample of a large one.
  std::vector<CausesOf> causes = {};
  std::vector<Curve> distributions = {};
  Timeline timeline = {};
  std::optional<LineChart> reaction = {};
  std::vector<Chart> later_states = {};
  std::vector<Grid> judged_states = {};  ///< The further states with limits.
  std::optional<ShownAlarm> alarm = {};
  Story story = {};
};

/// The grid of the state that decides: one of Report::judged_states, or that of the conclusion.
const Grid& deciding_grid(const Report& report);

struct ReportPage {
  std::string html;
  std::vector<Chart> charts;  ///< Those that also get a file.
  std::string main_chart = {};  ///< The file of the one that tells most. Empty without curves.
};
ReportPage page_of(const Report& report);

/// All panels in one chart. The page shows them one by one.
Chart curves_chart(const Curves& curves, const std::string& file, const std::string& heading);

/// What makes the false alarms of some settings, as bars.
Chart causes_chart(const Grid& grid, const std::vector<CausesOf>& settings);

/// REQUIRES: the conclusion has margins.
Chart margins_chart(const Conclusion& conclusion);

Chart episode_chart(const Episode& episode, const Facts& facts);
/// Empty unless the events are those of one pair with one suspicion.
std::optional<Chart> alarm_chart(const ShownAlarm& alarm, const std::string& file, double width);

/// What was done about nodes that were held dead, of the events in timeline.csv: how many there
/// were at a time. Nothing if nobody acted.
std::optional<LineChart> reaction_chart(const results::Table& events);

/// The two figures in which papers compare detectors: mistake rate and query accuracy against
/// detection time, a line for each, for the first conditions. None unless two detectors have
/// several settings each.
std::vector<LineChart> detector_charts(const Rows& rows, const std::vector<TradeGroup>& groups);

/// The rows as a table, with the choice marked. It says what it left out.
PageTable table_of(const Report& report);

}  // namespace flatline::report
