#pragma once
// The plan of a sweep: which worlds are simulated, and which detector settings each of them meets.
// Cells that differ only in detector parameters share one world; an axis over anything else makes
// worlds.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "flatline/base/result.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/sim/run.hpp"
#include "results/table.hpp"

namespace flatline::sweep {

/// One detector setting of one world: a cell.
struct Cell {
  std::size_t detector = 0;  ///< Place in the scenario's list.
  sim::JudgedSetting judged;
  /// Replaces World::values if it is not empty: the waits of pings share one world.
  std::vector<std::string> values = {};
};

/// One combination of the axes that change the world, or a part of its cells if it has very many.
struct World {
  std::vector<std::string> values;  ///< One per world axis, as written.
  scenario::Scenario scenario;      ///< As that combination reads; its sweep is empty.
  Duration warm_up{};               ///< The same for all worlds unless the scenario sweeps it.
  std::vector<Cell> cells;
  std::size_t first_cell = 0;   ///< The number of its first cell in the whole plan.
  bool times_detection = true;  ///< See sim::PreparedWorld.
  /// Why its scenario has no "down_to" although the plan has, as a clause.
  std::string counted_because = {};
  bool only_counts = false;  ///< No longer run adds to its detection times.
  std::vector<std::string> judged_states = {};  ///< As in its plan.
};

/// What a plan keeps of a world, so that a million worlds have room: World is made of it when it
/// is needed.
struct WorldOutline {
  std::uint64_t combination = 0;  ///< Of the world axes; the last axis is the fastest.
  std::size_t skipped_cells = 0;  ///< Cells of the same combination in worlds before this one.
  std::size_t first_cell = 0;
  std::size_t cells = 0;
  std::size_t rows = 0;       ///< As many as sim::rows_of() has.
  std::size_t hasty = 0;      ///< Cells that suspect at each heartbeat: they wait for less than the
                              ///< interval.
  bool coupled = false;       ///< Only the event engine takes it (sim::needs_events).
  std::uint64_t strands = 0;  ///< Into which it can be cut (strands.hpp).
  double heartbeats = 0;      ///< To be simulated, warm-up included.
  double estimate_ns = 0;     ///< About what its estimate takes. 0 if it is only counted.
};

/// Cells of one world at most: rows take memory while they are judged (PERFORMANCE.md). A
/// combination with more is simulated more than once, for so many cells at a time.
inline constexpr std::size_t kMostCellsAtOnce = 1024;

/// A file that the scenario names, in itself or in an axis.
struct NamedFile {
  std::string path;  ///< As it was read.
  std::string name;  ///< Of its copy in a results folder.
};

class Planner;

struct Plan {
  scenario::Scenario base;  ///< The scenario as given, sweep included, with the plan's "down_to".
  std::string resolved;     ///< Its resolved JSON, as a results folder keeps it beside `files`.
  std::vector<NamedFile> files;
  std::vector<std::string> world_axes;  ///< Names of the axes that change the world.
  std::vector<bool> durations;          ///< Whether all values of that axis are durations.
  std::vector<bool> settings;           ///< Whether an operator sets that axis.
  /// Everyone who judges in any world, by label: protocols may bring judges of their own.
  std::vector<scenario::DetectorEntry> judges;
  std::vector<WorldOutline> worlds;
  std::size_t cells = 0;
  std::size_t rows = 0;
  Duration automatic_warm_up{};  ///< Where the scenario says none.
  std::string worlds_sha256;     ///< Of all worlds and cells, and of what was read in files.
  std::function<World(const Plan&, const WorldOutline&)> how;  ///< Makes the worlds.
  bool with_detection = true;  ///< Whether its results have detection.csv; sha256() is the same.

  /// Why some world is only counted although the plan has a "down_to"; empty if none is.
  std::string not_estimable = {};
  /// The question has brought the "down_to", so `resolved` lacks it, and the work has a limit.
  bool estimates_by_itself = false;
  /// If there are any, only these states are estimated. "" is the one that a cluster acts on.
  std::vector<std::string> judged_states = {};
  bool has_groups = false;  ///< The watched nodes of some world differ in their links or faults.
  /// JSON pointers of the parts of `resolved` that flatline has chosen, and not the user.
  std::vector<std::string> chosen = {};
  std::shared_ptr<const Planner> planner = {};  ///< Internal. Null unless make_plan() made the plan.

  /// World number `w`. REQUIRES: w < worlds.size(). May be called from several threads.
  [[nodiscard]] World world(std::size_t w) const;

  /// Identifies everything that decides the rows, the seed and the content of files included;
  /// resuming needs the same. What the scenario says to its readers decides nothing.
  [[nodiscard]] std::string sha256(const std::string& version) const;
};

/// Plans a run or a sweep. `document` is what `base` was read from. With `use_axes` off the sweep
/// block is ignored: one world, one cell per detector. Fails if a combination of axis values is no
/// valid scenario, or if `where` leaves nothing. No world has more than `cells_at_once` cells.
Result<Plan> make_plan(const scenario::Document& document, const scenario::Scenario& base,
                       const std::string& base_folder, const scenario::ReadOptions& options,
                       bool use_axes, std::size_t cells_at_once = kMostCellsAtOnce);

/// A plan of worlds that were made elsewhere: they are simulated as they are, and have no columns.
Plan plan_of(std::vector<World> worlds);

/// Heartbeats to be simulated, warm-up included.
double planned_heartbeats(const Plan& plan);

/// About how many nanoseconds of one core it takes to simulate them.
double expected_ns(const Plan& plan);
double expected_ns(const WorldOutline& world);

/// The columns of cells.csv that say what a row is (cell, kind, label, state, parameters), in
/// order.
std::vector<std::string> parameter_columns(const Plan& plan);

/// Those of them that no operator sets: rows compare fairly only where these are equal.
std::vector<std::string> condition_columns(const Plan& plan);

/// What a world reports on, in the order of its rows.
std::vector<sim::JudgedRow> judged_rows(const World& world);

/// These columns of one world's rows.
std::vector<std::vector<results::Cell>> parameter_rows(const Plan& plan, const World& world);

}  // namespace flatline::sweep
