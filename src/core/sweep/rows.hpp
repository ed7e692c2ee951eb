#pragma once
// The rows of cells.csv: what each is (plan) and what was measured (tally).

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "flatline/sim/run.hpp"
#include "results/store.hpp"
#include "results/table.hpp"
#include "sweep/execute.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

/// Every column of cells.csv: parameter_columns, then each measure with its bounds.
std::vector<std::string> cell_columns(const Plan& plan);

/// The rows of one world, in the order of sim::rows_of.
results::Table cells_table(const Plan& plan, const World& world, const qos::Tally& tally);

/// What timeline.csv shows: one setting per detector of the file (a hundred thresholds show
/// nothing) over some intervals.
struct Timeline {
  std::vector<sim::JudgedSetting> settings;
  std::vector<std::size_t> detectors;  ///< Of each setting, its place in the scenario's list.
  Duration length{};
  std::size_t entries = 0;  ///< At most.

  /// Where it begins: a little before the first trouble, for without any there is nothing to see.
  [[nodiscard]] SimInstant from(std::optional<SimInstant> trouble) const;
};
Timeline timeline_of(const World& world);

/// What happened as timeline.csv has it; `entries` were recorded as timeline_of asks.
std::string timeline_csv(const World& world, const std::vector<sim::TimelineEntry>& entries);

/// The same around the first false alarm of the world's only setting; empty if none comes soon
/// enough to be looked for.
std::string first_mistake_csv(const World& world);

/// The files of a plan with one world that was judged elsewhere (a replayed trace). REQUIRES:
/// the arguments outlive the result.
results::FinishedFiles files_of(const Plan& plan, const World& world, const qos::Tally& tally,
                                const std::vector<sim::TimelineEntry>& timeline);

/// The files of a plan all of whose worlds `folder` holds (execute), but for the `missing` ones
/// (ascending), put together in plan order, one world in memory at a time. REQUIRES: the arguments
/// outlive the result.
results::FinishedFiles stored_files(const Plan& plan, const results::ResultsFolder& folder,
                                    const std::vector<std::size_t>& missing = {});
/// The same after execute(), which may have recorded the timeline.
results::FinishedFiles executed_files(const Plan& plan, const results::ResultsFolder& folder,
                                      const Executed& executed);
/// Whether a world was finished there without its rows of detection.csv. REQUIRES: the folder was
/// taken, or joined.
bool lacks_detection(const Plan& plan, const results::ResultsFolder& folder);

/// cells.csv, from the pieces of all worlds (pieces_in_memory).
std::string cells_csv(const Plan& plan, const std::vector<results::TablePiece>& worlds);

}  // namespace flatline::sweep
