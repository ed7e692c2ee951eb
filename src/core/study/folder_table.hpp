#pragma once
// The table of a results folder. Whatever judges, prints or draws a folder reads this table.

#include <optional>
#include <string>

#include "report/grid/grid.hpp"
#include "results/store.hpp"
#include "sweep/plan.hpp"

namespace flatline::study {

struct FolderTable {
  std::string folder;
  results::Manifest manifest;
  std::optional<sweep::Plan> plan;  ///< Empty if it is unknown.
  report::GridInput input;
};

/// Both throw Failure.
FolderTable table_of_folder(const std::string& folder, std::optional<sweep::Plan> plan);
FolderTable table_of_folder(const std::string& folder);

}  // namespace flatline::study
