#pragma once
// The one table of an answer. Whatever judges, prints or draws results reads it.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/table/facts.hpp"
#include "results/row_batches.hpp"
#include "results/rows.hpp"
#include "results/source.hpp"
#include "sweep/plan.hpp"

namespace flatline::conclusion {

/// The rows of a sweep, a run or a replay, and where they come from.
struct MeasuredTable {
  results::TableLots cells = {};     ///< As cells.csv has them. Unset if there are `rows`.
  results::TableLots mistakes = {};  ///< mistakes.csv. May be unset.
  results::Source source = {};
  std::shared_ptr<const results::Rows> rows = {};  ///< They were measured without a folder.
  std::string folder = {};
  results::Manifest manifest = {};
  std::shared_ptr<const sweep::Plan> plan = {};  ///< Null if it is unknown.
  std::optional<Facts> facts = {};               ///< Empty: they are read from Source::scenario.
  /// The watched nodes that were simulated, and those that they stand for. Both are equal without a
  /// sample, and 0 if they are unknown.
  std::uint64_t simulated_nodes = 0, watched_nodes = 0;
  /// The pause that the setting of a cell survives: "0.8 s". Set for products only.
  std::function<std::string(std::int64_t)> survives = {};
};

/// The table of a finished folder of any edition. Both throw Failure.
MeasuredTable table_of_folder(const std::string& folder, std::optional<sweep::Plan> plan);
MeasuredTable table_of_folder(const std::string& folder);

/// The table of a plan that was measured in memory. REQUIRES: make_plan() made the plan.
MeasuredTable table_of_rows(const sweep::Plan& plan, results::Rows rows);

/// The table of a replay that has no folder. Throws Failure.
MeasuredTable table_of_replay(const sweep::Plan& plan, results::TableLots cells);

/// Hands the rows to `use`, in batches that part no setting. Fails as read_rows() does.
Result<std::monostate> for_each_batch(const MeasuredTable& table,
                                      const std::function<void(results::Rows&)>& use);

/// The facts of `table` if they fit these parameters, which they then correct. Otherwise those of
/// the stored scenario.
Facts facts_for(const MeasuredTable& table, std::vector<results::Parameter>& parameters);

}  // namespace flatline::conclusion
