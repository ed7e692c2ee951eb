#pragma once
// The settings of a results table as a grid: a panel for each detector, a line for each interval,
// and the detector's dial along a line. Settings under different conditions never share a line.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "flatline/report/asked.hpp"
#include "flatline/report/rows.hpp"
#include "flatline/report/source.hpp"
#include "flatline/report/text.hpp"

namespace flatline::report {

/// One setting under one condition.
struct GridPoint {
  std::int64_t cell = 0;
  std::uint32_t index = 0;      ///< In Grid::points.
  std::uint32_t row = 0;        ///< Which of the rows of its cell its rate comes from.
  std::uint32_t detector = 0;   ///< In Grid::detectors.
  std::uint32_t condition = 0;  ///< In Grid::conditions.
  std::uint32_t tripped = 0;    ///< In Grid::trips.
  Estimate time;                ///< Seconds until a crash is noticed, by Grid::time_measure.
  /// False alarms a second, without those of one-off faults. It has no mean if none was seen.
  Estimate rate;
  double messages = kAbsent;  ///< In a second, of all nodes.
  double watched = kAbsent;   ///< False alarms of the cluster over those of one node or pair.
  Fit counted;                ///< As the table and the exit code have it.
  Fit apart;                  ///< Without the false alarms of one-off faults.
  float cause_share = 0;      ///< Of the most frequent cause; 0 if none is known.
  std::uint16_t cause = 0;    ///< In Rows::causes.
  bool is_of_pair = false;    ///< The rate is that of one monitor of several that watch a node.
  bool is_assumed = false;    ///< See Row::assumed.
  bool always_suspects = false;
  bool misses_crashes = false;
};

/// A value of a parameter.
struct GridValue {
  std::string text;  ///< As in the table; empty where a row has none.
  double number = kAbsent;
  std::string said;  ///< Rounded, with its unit: "920 ms".
};

/// The roles that the parameters of one detector have. They are indices in Rows::parameters.
struct GridDetector {
  std::string name;  ///< As name_of() gives it.
  std::string label;
  std::string kind;
  std::optional<std::size_t> dial;  ///< Moves a point along its line.
  std::optional<std::size_t> line;  ///< Each of its values has a line.
  std::vector<std::size_t> panels;  ///< Each combination of their values has a panel.
  std::vector<std::size_t> named;   ///< All that name a setting, the dial first.
};

struct Grid {
  Rows table;  ///< Parameters, labels, states and causes. It has no rows.
  std::size_t rows = 0;
  std::deque<GridPoint> points;
  std::vector<GridDetector> detectors;
  std::vector<std::string> conditions;      ///< "loss 1 %"; one empty text if none varies.
  std::vector<std::string> condition_keys;  ///< The same as the table has them: "loss 0.01".
  /// Lists of one-off faults that made false alarms. The first list is empty.
  std::vector<std::vector<std::string>> trips;
  std::optional<std::size_t> interval;  ///< The parameter that says how often nodes send.

  std::string state;  ///< That the rates tell of.
  Measure time_measure = Measure::detection_p99;
  bool is_of_cluster = false;  ///< Rates count all nodes together.
  bool is_estimated = false;   ///< Rates come from --down-to.
  double down_to = kAbsent;    ///< The rate that was asked there, a second.
  /// Settings whose rates may still hold false alarms of one-off faults.
  std::size_t mixed = 0;
  double gray_failures = 0, gray_found = 0;  ///< The most that any setting had, and noticed.

  std::vector<std::vector<GridValue>> values;  ///< Of each parameter. The first is the empty one.
  std::deque<std::uint32_t> value_ids;         ///< Point by point, one for each parameter.

  [[nodiscard]] std::uint32_t id_of(const GridPoint& point, std::size_t parameter) const {
    return value_ids[point.index * values.size() + parameter];
  }
  [[nodiscard]] const GridValue& value_of(const GridPoint& point, std::size_t parameter) const {
    return values[parameter][id_of(point, parameter)];
  }
};

/// A results table with what is known about it.
struct GridInput {
  TableLots cells;
  TableLots mistakes;  ///< mistakes.csv. May be unset.
  Source source;
};
/// Fails if manifest.json or scenario.json cannot be read.
Result<GridInput> grid_input(const std::string& folder);

/// Reads the table in one pass and keeps about 200 bytes for each setting. With `state`, the points
/// tell of that state, whichever the limits name. Fails as read_rows() does.
Result<Grid> read_grid(const GridInput& input, const Asked& asked, const std::string& state = {});

/// Settings that differ in the dial alone, by rising dial. Or one setting without a dial.
struct GridLine {
  std::string name;  ///< "every 250 ms"; empty if a panel has just this line.
  std::vector<const GridPoint*> points;
};

struct GridPanel {
  std::string title;  ///< "Fixed timeout"
  /// Nothing if the panel collects settings that have no dial.
  std::optional<std::size_t> detector;
  std::vector<GridLine> lines;  ///< By rising interval.
};

/// The panels of one condition. Of a single setting, condition 0 has the points of all conditions,
/// and the others have none. REQUIRES: the grid outlives the result.
std::vector<GridPanel> panels_of(const Grid& grid, std::size_t condition);

/// Whether any detector has a dial.
bool has_lines(const Grid& grid);

/// Whether both are the same setting, under whichever condition.
bool is_same_setting(const Grid& grid, const GridPoint& a, const GridPoint& b);

/// Its name for a sentence: "push (fixed_timeout)" where the way of watching varies.
std::string detector_said(const GridDetector& detector);

/// "Fixed timeout", "Phi (exponential)", or the label that the scenario gives.
std::string detector_title(const GridDetector& detector);

/// "timeout 5 s, every 250 ms", "phi 8, every 1 s".
std::string setting_name(const Grid& grid, const GridPoint& point);

}  // namespace flatline::report
