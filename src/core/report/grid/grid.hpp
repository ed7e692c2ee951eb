#pragma once
// The settings of a results table as a grid: a panel for each detector, and a line for each
// heartbeat interval. The dial, a detector's main parameter, varies along a line. Settings under
// different conditions never share a line.

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "report/input/asked.hpp"
#include "report/input/facts.hpp"
#include "report/input/rows.hpp"
#include "report/input/source.hpp"
#include "report/text/text.hpp"

namespace flatline::report {

/// One setting under one condition.
struct GridPoint {
  std::int64_t cell = 0;
  std::uint32_t index = 0;      ///< In Grid::points.
  std::uint32_t row = 0;        ///< The row that supplies the rate, counted within the cell.
  std::uint32_t detector = 0;   ///< In Grid::detectors.
  std::uint32_t condition = 0;  ///< In Grid::conditions.
  std::uint32_t tripped = 0;    ///< In Grid::trips.
  Estimate time;                ///< Seconds until a crash is noticed, by Grid::time_measure.
  /// False alarms per second, without those of one-off faults: `node_rate`, or `cluster_rate` if
  /// the limit is on that. It has no mean if none was seen.
  Estimate rate;
  double messages = kAbsent;  ///< Per second, of all nodes together.
  double watched = kAbsent;   ///< The cluster's rate divided by the rate of one node or pair.
  Fit verdict;
  float cause_share = 0;    ///< Of the most frequent cause; 0 if none is known.
  std::uint16_t cause = 0;  ///< In Rows::causes.
  bool is_of_pair = false;  ///< The rate is for one of several monitors of a node.
  bool is_assumed = false;  ///< See Row::assumed.
  bool always_suspects = false;
  bool misses_crashes = false;
  Estimate cluster_rate = {};  ///< As `rate`, of all nodes together.
  Estimate node_rate = {};     ///< As `rate`, of a node of the worst group.
  std::uint32_t group = 0;     ///< That group, in Grid::groups.
  double average = kAbsent;    ///< The rate of an average node of its own row.
  double bytes = kAbsent;      ///< Per second, of all nodes together.
  /// If `time` and `rate` are of different states: the time in the state of the rate.
  double time_in_rate_state = kAbsent;
  bool has_two_states = false;
  bool is_estimated = false;
  std::uint16_t counted_because = 0;  ///< In Grid::reasons_to_count.
  /// The share of each of Rows::causes in the false alarms, in percent.
  std::array<std::uint8_t, qos::kCauses> cause_percents = {};
  bool is_fast_enough = true;  ///< The measured times are within all limits on them.
  bool seems_quiet = true, is_surely_quiet = true;  ///< So are the rates, and their upper bounds.
  bool outlasts = true;                             ///< It is known that no one-off fault trips it.
  bool splits = false;                  ///< See Row::splits(). One-off faults count too.
  bool has_unforeseen_crashes = false;  ///< So `time` is that of the run's own crashes.
  double no_leader_share = kAbsent;     ///< Of the run, if one member leads.
  double busiest = kAbsent;   ///< Messages a second that the busiest node sends and receives.
  bool never_trusts = false;  ///< See Row::never_trusts().
  /// Its timers let two nodes hold a lease. That rules it out if another setting is usable.
  bool has_two_holders = false, is_ruled_out = false;
  /// What each of Asked::limits judges, in seconds or per second. Empty if `time` and `rate` tell
  /// all.
  std::vector<Estimate> by_limit = {};
};

/// The roles of one detector's parameters, as indices in Rows::parameters.
struct GridDetector {
  std::string name;  ///< As name_of() gives it.
  std::string label;
  std::string kind;
  std::optional<std::size_t> dial;  ///< Varies along a line.
  std::optional<std::size_t> line;  ///< Each of its values has a line.
  std::vector<std::size_t> panels;  ///< Each combination of their values has a panel.
  std::vector<std::size_t> named;   ///< The parameters in a setting's name, the dial first.
};

struct Grid {
  Rows table;  ///< Parameters, labels, states and causes. It has no rows.
  std::size_t rows = 0;
  std::deque<GridPoint> points;
  std::vector<GridDetector> detectors;
  std::vector<std::string> conditions;      ///< "loss 1 %"; one empty text if none varies.
  std::vector<std::string> condition_keys;  ///< The conditions as in the table: "loss 0.01".
  /// Lists of one-off faults that made false alarms. The first list is empty.
  std::vector<std::vector<std::string>> trips;
  std::optional<std::size_t> interval;  ///< The parameter that says how often nodes send.

  std::string state;  ///< The state that the rates refer to.
  Measure time_measure = Measure::detection_p99;
  bool is_of_cluster = false;  ///< Rates count all nodes together.
  bool is_estimated = false;   ///< Some rates are estimates.
  double down_to = kAbsent;    ///< The depth of the estimate, per second.
  /// The number of settings whose rates may still include false alarms of one-off faults.
  std::size_t mixed = 0;

  /// The values of each parameter. The first value of each is empty.
  std::vector<std::vector<GridValue>> values;
  std::deque<std::uint32_t> value_ids;  ///< Point by point, one for each parameter.

  Facts facts = {};
  std::vector<std::string> groups = {};  ///< Each Row::worst_group once. The first is empty.
  bool has_worst_groups = false;         ///< The table has those columns.
  std::string time_state = {};           ///< The state that the detection times refer to.
  /// Each Row::counted_because once. The first is empty.
  std::vector<std::string> reasons_to_count = {};
  std::string usual_state = {};  ///< What a limit without a state judges.
  RatePeriod period = {};        ///< Of the limit on the rate. Sentences and tables use it.
  /// Limit::state of the limits that `time` and `rate` belong to.
  std::string state_of_time_limit = {}, state_of_rate_limit = {};

  [[nodiscard]] std::uint32_t id_of(const GridPoint& point, std::size_t parameter) const {
    return value_ids[point.index * values.size() + parameter];
  }
  [[nodiscard]] const GridValue& value_of(const GridPoint& point, std::size_t parameter) const {
    return values[parameter][id_of(point, parameter)];
  }
};

/// A results table and its origin.
struct GridInput {
  TableLots cells;
  TableLots mistakes;  ///< mistakes.csv. May be unset.
  Source source;
  /// The watched nodes that were simulated, and those that they stand for. Both are equal without a
  /// sample, and 0 if they are unknown.
  std::uint64_t simulated_nodes = 0, watched_nodes = 0;
  std::optional<Facts> facts = {};  ///< Empty: they are read from Source::scenario.
};

/// The facts of `input` if they fit these parameters, which they then correct. Otherwise those of
/// the adapter.
Facts facts_for(const GridInput& input, std::vector<Parameter>& parameters);
/// Fails if manifest.json or scenario.json cannot be read.
Result<GridInput> grid_input(const std::string& folder);

/// Reads the table in one pass and keeps about 360 bytes for each setting. If `state` is given, the
/// points refer to that state, not to the states of the limits. Fails as read_rows() does.
Result<Grid> read_grid(const GridInput& input, const Asked& asked, const std::string& state = {});

/// Settings that differ only in the dial, in ascending order, or a single setting without a dial.
struct GridLine {
  std::string name;  ///< "every 250 ms"; empty if a panel has just this line.
  std::vector<const GridPoint*> points;
};

struct GridPanel {
  std::string title;  ///< "Fixed timeout"
  /// Empty if the panel collects settings that have no dial.
  std::optional<std::size_t> detector;
  std::vector<GridLine> lines;  ///< By rising interval.
};

/// The panels of one condition. If the grid has a single setting, condition 0 gets the points of
/// all conditions, and the others get none. REQUIRES: the grid outlives the result.
std::vector<GridPanel> panels_of(const Grid& grid, std::size_t condition);

/// The settings that were tried under every condition, each with its worst figures.
std::deque<GridPoint> settings_of(const Grid& grid);

/// Whether any detector has a dial.
bool has_lines(const Grid& grid);

/// Whether both points have the same setting. Their conditions may differ.
bool is_same_setting(const Grid& grid, const GridPoint& a, const GridPoint& b);

/// The detector's name for a sentence: "push (fixed_timeout)" if the protocol varies too.
std::string detector_said(const GridDetector& detector);

/// "Fixed timeout", "Phi (exponential)", or the label that the scenario gives.
std::string detector_title(const GridDetector& detector);

/// "timeout 5 s, every 250 ms", "phi 8, every 1 s".
std::string setting_name(const Grid& grid, const GridPoint& point);

}  // namespace flatline::report
