#pragma once
// The table of a results folder: its counted rows, with the estimate where there is one. Whatever
// judges, prints or draws a folder reads this table.

#include <optional>
#include <string>

#include "flatline/report/grid.hpp"
#include "flatline/results/store.hpp"
#include "flatline/sweep/plan.hpp"

namespace flatline::study {

struct FolderTable {
  std::string folder;
  results::Manifest manifest;
  std::optional<sweep::Plan> plan;  ///< With the estimate's "down_to". Empty if it is unknown.
  report::GridInput input;
  std::string estimate = {};  ///< The text of estimate.csv. Empty if the rows are cells.csv.
};

/// The rows of cells.csv alone. All functions here throw Failure.
FolderTable counted_table(const std::string& folder, std::optional<sweep::Plan> plan);

/// Whether an estimate may stand beside the count. An edited cells.csv is taken as it is.
bool takes_estimate(const FolderTable& count);

/// Puts an estimate in place of the count. A row that a one-off fault trips keeps its counted
/// rates, and has the estimate in its recurring_ columns. Returns false if the rows do not match.
bool add_estimate(FolderTable& count, const std::string& csv);

/// Adds the estimate that the folder has, if any.
FolderTable with_stored_estimate(FolderTable count);
FolderTable table_of_folder(const std::string& folder);

}  // namespace flatline::study
