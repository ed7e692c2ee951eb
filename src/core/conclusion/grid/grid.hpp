#pragma once
// The settings of a results table as a grid: a panel for each detector, and a line for each
// heartbeat interval. The dial, a detector's main parameter, varies along a line. Settings under
// different conditions never share a line.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/grid/measured_setting.hpp"
#include "conclusion/table/table.hpp"
#include "conclusion/verdict/asked.hpp"
#include "results/rows.hpp"

namespace flatline::conclusion {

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
  results::Rows table;  ///< Parameters, labels, states and causes. It has no rows.
  std::size_t rows = 0;
  std::deque<MeasuredSetting> points;
  std::vector<GridDetector> detectors;
  std::vector<std::string> conditions;      ///< "loss 1 %"; one empty text if none varies.
  std::vector<std::string> condition_keys;  ///< The conditions as in the table: "loss 0.01".
  /// Lists of one-off faults that made false alarms. The first list is empty.
  std::vector<std::vector<std::string>> trips;
  std::optional<std::size_t> interval;  ///< The parameter that says how often nodes send.

  std::string state;  ///< The state that the rates refer to.
  results::Measure time_measure = results::Measure::detection_p99;
  bool is_of_cluster = false;  ///< Rates count all nodes together.
  bool is_estimated = false;   ///< Some rates are estimates.
  double down_to = kAbsent;    ///< The depth of the estimate, per second.
  /// The number of settings whose rates may still include false alarms of one-off faults.
  std::size_t mixed = 0;

  /// The values of each parameter. The first value of each is empty.
  std::vector<std::vector<GridValue>> values;
  std::deque<std::uint32_t> value_ids;  ///< Point by point, one for each parameter.

  Facts facts = {};
  bool has_worst_groups = false;  ///< The table has the columns of the worst group.
  std::string time_state = {};    ///< The state that the detection times refer to.
  /// Each Row::counted_because once. The first is empty.
  std::vector<std::string> reasons_to_count = {};
  std::string usual_state = {};  ///< What a limit without a state judges.
  /// There are two waits, or limits on several states. A figure then needs its state beside it.
  bool names_states = false;
  RatePeriod period = {};  ///< Of the limit on the rate. Sentences and tables use it.
  /// Limit::state of the limits that `time` and `rate` belong to.
  std::string state_of_time_limit = {}, state_of_rate_limit = {};
  /// By parameter: the unit in which names give its times. Others take the one that reads best.
  std::map<std::size_t, TimeUnit> units = {};

  [[nodiscard]] std::uint32_t id_of(const MeasuredSetting& point, std::size_t parameter) const {
    return value_ids[point.index * values.size() + parameter];
  }
  [[nodiscard]] const GridValue& value_of(const MeasuredSetting& point,
                                          std::size_t parameter) const {
    return values[parameter][id_of(point, parameter)];
  }
};

/// Reads the table in one pass and keeps about 600 bytes for each setting. If `state` is given, the
/// points refer to that state, not to the states of the limits. Fails as read_rows() does.
Result<Grid> read_grid(const MeasuredTable& input, const Asked& asked,
                       const std::string& state = {});

/// The settings that were tried under every condition, each with its worst figures.
std::deque<MeasuredSetting> settings_of(const Grid& grid);

/// Whether any detector has a dial.
bool has_lines(const Grid& grid);

/// Whether both points have the same setting. Their conditions may differ.
bool is_same_setting(const Grid& grid, const MeasuredSetting& a, const MeasuredSetting& b);

/// The detector's name for a sentence: "push (fixed_timeout)" if the protocol varies too.
std::string detector_said(const GridDetector& detector);

/// "timeout 5 s, every 250 ms", "phi 8, every 1 s".
std::string setting_name(const Grid& grid, const MeasuredSetting& point);

/// setting_name() for use within a sentence.
std::string name_in_sentence(const Grid& grid, const MeasuredSetting& point);

/// Gives a setting between listed ones the worst groups of these, as it may have that of any.
void take_worst_groups(const Grid& grid, const std::vector<MeasuredSetting>& neighbours,
                       MeasuredSetting& point);

/// The value of a setting in each column, or 0 if that is no number.
std::vector<double> numbers_of(const Grid& grid, const MeasuredSetting& point);

/// Adds a part to a name, after a comma.
void add_part(std::string& list, const std::string& part);

/// Whether it is a phi detector without a label of its own.
bool is_phi(const GridDetector& detector);

/// Rules out a setting whose timers let two nodes hold a lease, if another is as good.
void rule_out_two_holders(Grid& grid);

/// Hands the rows of each setting to `use`, as read_grid() judges them.
Result<std::monostate> for_each_setting(
    const MeasuredTable& table, const Asked& asked,
    const std::function<void(std::span<const results::Row>)>& use);

/// The question with what this table tells, in place of what another has told: lost majorities, the
/// sums of a system, and the preference of an earlier edition or a fitted model. Throws Failure.
Question for_table(Question question, const MeasuredTable& table);

/// The settings under one condition that differ in one parameter, and what was measured between
/// them.
struct MeasuredLine {
  std::optional<std::size_t> parameter;  ///< In Rows::parameters. Empty for a setting on no line.
  std::string state;
  std::vector<MeasuredSetting> points;  ///< By rising value.

  /// Whether straight pieces between its points follow the true curve.
  [[nodiscard]] bool is_measured() const;
  [[nodiscard]] std::vector<MeasuredSetting> listed() const;
};

using MeasuredLines = std::vector<MeasuredLine>;

/// Interpolates `of` linearly between points, and keeps it constant beyond their ends.
template <typename Of>
double interpolated(const std::vector<MeasuredSetting>& points, double value, const Of& of) {
  std::size_t next = 0;
  while (next + 1 < points.size() && points[next].value < value) ++next;
  if (next == 0 || points[next].value <= value) return of(points[next]);
  const MeasuredSetting &a = points[next - 1], &b = points[next];
  return of(a) + (of(b) - of(a)) * (value - a.value) / (b.value - a.value);
}

}  // namespace flatline::conclusion
