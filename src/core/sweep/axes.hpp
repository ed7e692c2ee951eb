// Describes a sweep's parameters (axes), and the variants of the scenario that they produce
// (worlds). Nothing here depends on how an axis is spelled.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "results/watch_entries.hpp"
#include "scenario/axis_places.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

/// In a world whose protocol lacks its key, its value in World::values is empty.
struct PlacedAxis : scenario::AxisPlaces {
  scenario::Axis axis;
  bool of_detectors = false;  ///< Otherwise it is one of Plan::world_axes.
  bool is_setting = false;    ///< An operator sets it. Otherwise it is a condition.

  /// Whether it multiplies the worlds of this protocol. A condition multiplies all, so that each
  /// protocol has rows under each condition.
  [[nodiscard]] bool applies_to(std::size_t way) const {
    return !is_setting || !places_in(way).empty();
  }
  /// Its name for --set, in a scenario that has only the protocol of one cell.
  [[nodiscard]] std::string name_in_cell() const;
  /// The scenario's key at its places: "timeout".
  [[nodiscard]] std::string key() const;
  /// Whether it sets this key of the detector with this place in the scenario's list.
  [[nodiscard]] bool sets(std::size_t detector, std::string_view name) const;
  /// Whether it sets this key of `pull`.
  [[nodiscard]] bool sets_in_pull(const std::string& name) const;
};

/// What all worlds of a plan have together.
struct PlanSummary {
  bool is_swept = false;  ///< The plan uses the scenario's axes.
  bool has_one_offs = false;
  bool has_roles = false;  ///< Members act on each other, so their states differ from run to run.
  bool has_tcp = false, has_udp = false;
  bool moves_defaults = false;  ///< An axis does, so the stored scenario leaves them out.
  bool strikes_leader = false;
  bool loses_or_cuts = false;
  bool misses_gray_failures = false, detects_gray_failures = false;  ///< Some world does.
  bool has_only_pings = true;        ///< All worlds have `pull` with `fall` 1.
  bool has_only_connections = true;  ///< All worlds have `pull` over TCP.
  std::set<std::uint64_t> nodes;     ///< The sizes of the clusters.
  /// The watched nodes that are simulated, and those that they stand for.
  std::set<std::pair<std::uint64_t, std::uint64_t>> samples;
  std::set<std::int64_t> two_holders;    ///< The cells whose timers let two nodes hold a lease.
  std::set<std::int64_t> lost_majority;  ///< The cells in which some crash can have no failover.
  results::WatchEntries entries;

  void add(const scenario::Scenario& world, std::size_t first_cell);
};

/// Whether the timers of its lease let two nodes hold it at once.
bool has_two_holders(const scenario::Scenario& scenario);

/// By when a new cluster nearly always has its first leader. It is 0 if nobody leads.
Duration time_to_elect(const scenario::Scenario& scenario);

/// Both are empty for a plan of worlds that were made elsewhere.
const std::vector<PlacedAxis>& axes_of(const Plan& plan);
const PlanSummary& summary_of(const Plan& plan);

/// The condition on its axes, with the values of the other keys. Empty if there is none.
std::string where_of(const Plan& plan);

struct Assignment {
  const PlacedAxis* axis = nullptr;
  std::string value;  ///< Exact, as --set takes it.
};
/// The value of each axis that applies to a cell, in the order of the axes.
/// REQUIRES: cell < plan.cells.
std::vector<Assignment> assignments_of(const Plan& plan, std::size_t cell);
/// The outline of the world that has a cell. REQUIRES: the same.
const WorldOutline& outline_of_cell(const Plan& plan, std::size_t cell);

/// The world of a cell, with that cell alone. REQUIRES: the same.
World world_of_cell(const Plan& plan, std::size_t cell);
/// The same for several cells. REQUIRES: they have one world.
World world_of_cells(const Plan& plan, const std::vector<std::size_t>& cells);

/// A world that several values of the keys of `pull` share has the first of them in its scenario.
/// This gives it the values of one of its cells.
void take_values_of(const Cell& cell, const Plan& plan, World& world);
/// The same plan, but each value of `fall` and `rise` has a world of its own.
Plan without_shared_counts(Plan plan);

std::vector<sim::JudgedSetting> settings_in(const std::vector<Cell>& cells);

/// What a plan was made from. Its `options` are valid as long as the plan is.
struct Written {
  scenario::Document document;
  std::string folder;
  scenario::ReadOptions options;
};
/// REQUIRES: make_plan() made the plan.
Written written_of(const Plan& plan);

/// The settings of `pull` in the first world, if all worlds have the same way to watch.
std::optional<protocol::PullSettings> only_pull(const Plan& plan);
/// Whether the scenario names detectors, and sets nothing for the counter that `pull` brings along.
/// The counter then has rows, but is never chosen.
bool is_counter_idle(const Plan& plan);

/// A column of cells.csv between "state" and the measures.
struct ParameterColumn {
  std::string label;  ///< Of its detector; empty for an axis of the world.
  std::string name;   ///< Of the parameter, or of the axis.
  bool is_time = false, is_count = false;
  const PlacedAxis* axis = nullptr;  ///< Null if no axis sets it.

  [[nodiscard]] std::string heading() const {
    return (label.empty() ? "" : label + ".") + name + (is_time ? "_s" : "");
  }
};
std::vector<ParameterColumn> parameters_of(const Plan& plan);

/// Whether an axis is among the parts of a scenario that flatline has chosen.
bool has_searched_axis(const std::vector<std::string>& chosen);

}  // namespace flatline::sweep
