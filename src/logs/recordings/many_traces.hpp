#pragma once
// What several traces tell beyond their pooled rows: how far they differ, and which detector wins.

#include <string>
#include <vector>

#include "qos/measures.hpp"
#include "report/html/page_of_charts.hpp"
#include "results/table.hpp"

namespace flatline::study {

/// The files of a results folder that has several traces.
inline constexpr const char* kTracesFile = "traces.csv";
inline constexpr const char* kWinsFile = "wins.csv";

/// What a replay found in one of its traces.
struct TraceResult {
  std::string name;
  results::Table rows;                   ///< As cells.csv.
  std::vector<qos::OverTime> over_time;  ///< One for each row.
};

/// traces.csv: the rows of all traces, behind a column with the trace's name.
results::Table traces_table(const std::vector<TraceResult>& traces);

/// wins.csv: compares each setting with the slowest setting of each other detector that is at least
/// as fast. Their false alarms are paired by stretch, over all traces. The intervals have a
/// Bonferroni correction, so that all comparisons together have a confidence of 95 %.
results::Table wins_table(const results::Table& pooled, const std::vector<TraceResult>& traces);

/// For people: the least, the median and the most of each setting in traces.csv.
report::PageTable spread_of(const results::Table& traces);
/// For people: wins.csv as a table of detectors against detectors; without rows if it has none.
report::PageTable wins_of(const results::Table& wins);

}  // namespace flatline::study
