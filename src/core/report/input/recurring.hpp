// Gives the measures of a result row (cells.csv) without the faults that happen only once.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "flatline/report/rows.hpp"

namespace flatline::report {

/// The column that has the verdict without one-off faults, as "targets" has it with them.
inline constexpr const char* kRecurringTargets = "targets_recurring";

struct Recurring {
  double one_off_mistakes = 0;
  std::vector<std::pair<Measure, Estimate>> measures;
  std::vector<double> causes;
  std::string targets;
};

/// The row with these in place of its own false alarms and verdict. Every view shows this row.
inline Row without_one_offs(Row row) {
  if (!row.recurring) return row;
  // Detection times come from the first run. If that mostly suspects, they mean nothing.
  const bool misleads = row.mostly_suspects();
  for (const auto& [measure, value] : row.recurring->measures) {
    if (!misleads || measure != Measure::query_accuracy)
      row.measures[static_cast<std::size_t>(measure)] = value;
  }
  if (row.recurring->one_off_mistakes > 0)
    row.measures[static_cast<std::size_t>(Measure::mistake_duration)] = {};
  row.causes = row.recurring->causes;
  if (!row.recurring->targets.empty()) row.targets = row.recurring->targets;
  return row;
}

}  // namespace flatline::report
