#pragma once
// What was measured for one setting in one state. A sweep makes these rows, and all that judges or
// shows results takes them. cells.csv is their view: row_cells.hpp writes it, and read_rows() reads
// it back.

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "base/units.hpp"
#include "flatline/base/result.hpp"
#include "qos/intervals.hpp"
#include "results/table.hpp"

namespace flatline::results {

/// The measures of qos/measure_table.cpp, apart from the causes. Those of detection come first.
enum class Measure : std::size_t {
  detection_mean,
  detection_p50,
  detection_p90,
  detection_p99,
  detection_p999,
  detection_max,
  already_suspected,
  mistakes,
  mistake_rate,
  alarms_of_node,
  alarms_of_cluster,
  mistakes_per_heartbeat,
  mistake_recurrence,
  mistake_duration,
  query_accuracy,
  good_period,
  missed,
  censored,
  crash_detection_mean,
  heartbeats,
  delivered_ratio,
  messages,
  messages_busiest,
  bytes,
  link_share,
  gray_detected,
  gray_missed,
  lasting_share,
  unforeseen_crashes,
  no_leader_share,
  never_trusted,
  never_detected,
  gray_detection_mean,
  suspicions,
  more_than_one_term,
  two_leaders,
  lease_overlap,
};

inline constexpr std::array<std::string_view, 37> kMeasureColumns{{
    "detection_time_mean_s",
    "detection_time_p50_s",
    "detection_time_p90_s",
    "detection_time_p99_s",
    "detection_time_p999_s",
    "detection_time_max_s",
    "already_suspected",
    "mistakes",
    "mistake_rate_per_hour",
    "false_alarms_per_node_month",
    "false_alarms_per_cluster_week",
    "mistakes_per_heartbeat",
    "mistake_recurrence_mean_s",
    "mistake_duration_mean_s",
    "query_accuracy",
    "good_period_mean_s",
    "missed",
    "censored",
    "crash_detection_time_mean_s",
    "heartbeats",
    "delivered_ratio",
    "messages_per_s",
    "messages_per_s_busiest",
    "bytes_per_s",
    "link_share",
    "gray_detected",
    "gray_missed",
    "lasting_mistake_share",
    "unforeseen_crashes",
    "no_leader_share",
    "never_trusted_nodes",
    "never_detected",
    "gray_detection_time_mean_s",
    "suspicions_per_member_hour",
    "more_than_one_term_ratio",
    "two_leaders_s",
    "lease_overlap_s",
}};

/// So many measures, here and in qos::measures(), are detection times.
inline constexpr std::size_t kDetectionMeasures = std::to_underlying(Measure::detection_max) + 1;

/// The measure of that column. REQUIRES: it is one of kMeasureColumns.
Measure measure_named(std::string_view column);

/// The columns that name a row, before its parameters.
inline constexpr std::array<std::string_view, 4> kLeadingColumns{"cell", "kind", "label", "state"};

/// A column between `state` and the first measure.
struct Parameter {
  std::string column;         ///< As in the file: "3x.timeout_s".
  std::string label;          ///< Detector that has it; empty for an axis of the world.
  std::string name;           ///< Without label and unit: "timeout".
  bool is_time = false;       ///< In seconds.
  bool varies = false;        ///< More than one value among the rows that have it.
  bool is_condition = false;  ///< How the world was: no operator sets it.
};

/// The column that has the verdict without one-off faults, as "targets" has it with them.
inline constexpr const char* kRecurringTargets = "targets_recurring";

/// Convert between the two forms of a figure, whose unknown parts are empty or NaN.
qos::Estimate known_parts(const Estimate& figure, double times = 1);
Estimate figure_of(const qos::Estimate& known, double times = 1);

struct Row {
  /// The columns of the run without one-off faults.
  struct Recurring {
    double one_off_mistakes = 0;
    std::vector<std::pair<Measure, Estimate>> measures;
    std::vector<double> causes;
  };

  std::int64_t cell = 0;
  std::string kind;
  std::string label;
  std::string state;
  std::vector<std::string> parameters;  ///< One per Parameter; empty where the row has none.
  std::array<Estimate, kMeasureColumns.size()> measures{};
  bool has_record = false;  ///< The scenario was made from a record of a network.
  bool assumed = false;     ///< It errs more rarely than the record behind the scenario can tell.
  std::vector<double> causes;  ///< Mistakes by each of Rows::causes.
  std::string targets;         ///< How it stands to what was asked; empty: nobody asked that.

  bool counts = false;    ///< Its state is the one that counts of its setting.
  bool is_alone = false;  ///< One monitor watched, where other rows have several.

  // If rates are estimates, counts still come from the ordinary run.
  std::string down_to = {};  ///< The depth of the estimate, "1/year"; empty in a counted table.
  std::vector<double> shares =
      {};                       ///< Estimated share of each of Rows::causes; NaN without a rate.
  std::string tripped_by = {};  ///< "partition at 1h; restart": what the rates leave out.
  /// Why the estimate cannot vouch for this row, whose rates are thus counted; else empty.
  std::string counted_because = {};
  std::optional<Recurring> recurring = {};
  std::string recurring_targets = {};  ///< As `targets`, if no one-off fault tripped it.
  Estimate counted = {};               ///< With an estimate: Measure::alarms_of_node of the count.
  std::string worst_group = {};        ///< Empty if no group of nodes is worse than the average.
  std::optional<Estimate> worst = {};  ///< Measure::alarms_of_node of that group, if groups differ.

  bool is_worst_a_range = false;       ///< Only the two ends of `worst` were measured.
  bool is_short_of_goal = false;  ///< The rate is less precise than --down-to asked for.
  bool is_counted = false;        ///< It has the counted rate, also if that is precise enough.
  bool is_tripped_by_restarts = false;
  std::vector<std::string> tripping_faults = {};  ///< "the partition at 1 h"

  /// If the average has a rate and the worst group has none, that is a range. REQUIRES: the row has
  /// its measures.
  void set_worst(Estimate rate) {
    is_worst_a_range = !rate.has_mean() && rate.has_lo() && of(Measure::alarms_of_node).mean > 0;
    if (is_worst_a_range) rate.mean = rate.hi;
    worst = rate;
  }
  /// Sets `tripped_by` and the two members that follow from it: {"partition at 1h", "restart"}.
  void set_trips(const std::vector<std::string>& entries);

  [[nodiscard]] bool is_estimated() const { return !down_to.empty() && !is_counted; }

  /// The share of each of Rows::causes in the false alarms. All are 0 if there are none.
  [[nodiscard]] std::vector<double> cause_shares() const;

  /// Whether the row tells of this state. What a single monitor finds is what the first of all,
  /// most and all of them find. Where other settings hold nodes dead and this one cannot, a
  /// suspicion is what it acts on.
  [[nodiscard]] bool tells_of(std::string_view asked) const {
    return state == asked || (counts && (is_alone || asked == "dead"));
  }
  [[nodiscard]] Estimate& of(Measure m) { return measures[static_cast<std::size_t>(m)]; }
  [[nodiscard]] const Estimate& of(Measure m) const {
    return measures[static_cast<std::size_t>(m)];
  }
  /// The figure that a limit holds for: that of the worst group in place of an average node's.
  [[nodiscard]] const Estimate& judged(Measure m) const {
    return m == Measure::alarms_of_node && worst ? *worst : of(m);
  }
  /// The same as the measures have it: empty where the results hold nothing.
  [[nodiscard]] qos::Estimate measured(Measure m) const { return known_parts(of(m)); }
  /// Mistakes seen; NaN if the results do not say.
  [[nodiscard]] double mistakes() const { return of(Measure::mistakes).mean; }
  /// False alarms of a node, or of a pair, in 30 days.
  [[nodiscard]] Estimate monthly() const {
    const Estimate& hourly = of(Measure::mistake_rate);
    return {720 * hourly.mean, 720 * hourly.lo, 720 * hourly.hi};
  }
  /// Healthy nodes are surely suspected most of the time.
  [[nodiscard]] bool mostly_suspects() const { return of(Measure::query_accuracy).hi < 0.5; }
  /// Some healthy nodes are never trusted, even without faults. Where one member leads, nobody
  /// does.
  [[nodiscard]] bool never_trusts() const { return of(Measure::never_trusted).mean > 0; }
  /// Some false alarms never ended: the team has split for good.
  [[nodiscard]] bool splits() const { return of(Measure::lasting_share).mean > 0; }
  /// More than one mistake in ten heartbeats: a setting that suspects healthy nodes all the time,
  /// as a timeout below the interval does between any two heartbeats. Or one that errs seldom only
  /// because it hardly ever trusts again. Nobody should run it.
  [[nodiscard]] bool always_suspects() const {
    return of(Measure::mistakes_per_heartbeat).mean > 0.1 || mostly_suspects() || never_trusts();
  }
};

/// The row with the false alarms of the run without one-off faults. Every view shows this row.
Row without_one_offs(Row row);

struct Rows {
  std::vector<Parameter> parameters;
  std::vector<Row> rows;
  std::vector<std::string> labels;  ///< In order of appearance.
  std::vector<std::string> names;   ///< The same of name_of(): lines and colours of charts.
  std::vector<std::string> states;  ///< In order of appearance.
  std::vector<std::string> causes;  ///< "loss", "sender_stall": of the columns mistakes_by_*.
};

/// Marks the row of one setting whose state counts. `judges_outcome` is false up to edition 11.
void mark_counting(std::span<Row> setting, bool judges_outcome = true);

/// The rows with what they have in common. `columns` name their parameters, and `conditions` are
/// those that say how the world was. REQUIRES: the rows have their mark_counting().
Rows describe_rows(std::vector<Row> rows, const std::vector<std::string>& columns,
                   std::vector<std::string> causes, const std::vector<std::string>& conditions = {});

/// The rows of each setting, a state each. REQUIRES: `rows` outlives the result.
inline auto by_setting(auto& rows) {
  return std::span(rows) |
         std::views::chunk_by([](const Row& a, const Row& b) { return a.cell == b.cell; });
}

/// Reads the table of cells.csv; `conditions` are those of its columns that say how the world was
/// (results::Manifest). Unknown columns after the first measure are ignored. Fails on a
/// missing leading column (cell, kind, label, state, detection_time_mean_s), a row of wrong length,
/// a cell number or measure that is not a number.
Result<Rows> read_rows(const Table& table,
                       const std::vector<std::string>& conditions = {});

/// A rate of the row's mistakes, with its interval, marked where the record cannot carry it: "0.012
/// [0.0094, 0.016]", "none seen, < 0.12", "0.0001 [0, 0.3] assumed".
std::string rate_text(const Row& row, const Estimate& rate);

/// read_rows() for a table that comes in lots.
class RowsReader {
 public:
  explicit RowsReader(std::vector<std::string> conditions) : conditions_(std::move(conditions)) {}
  Result<std::monostate> add(const Table& lot);
  /// REQUIRES: called once, after the last lot.
  Rows take();

 private:
  std::vector<std::string> conditions_;
  std::vector<std::string> columns_;  // between the leading ones and the first measure
  std::size_t lines_ = 1;             // read so far
  bool judges_outcome_ = false;
  Rows rows_;
};

/// What a row goes by: its detector, after the way in which nodes watch each other where that
/// varies: "push, fixed_timeout"; "gossip" where members judge by themselves.
std::string name_of(const Rows& rows, const Row& row);

/// "3 s" for a time, the text itself otherwise.
std::string parameter_value(const Parameter& parameter, const std::string& text);

/// The same with at most four digits: a logarithmic sweep makes values such as 1.037209482 s.
std::string short_parameter_value(const Parameter& parameter, const std::string& text);

/// What sets this row apart from the others: "interval 1 s, timeout 3 s". Only parameters that
/// vary, with four digits; may be empty.
std::string setting_text(const Rows& rows, const Row& row);

/// As setting_text, without the conditions of the world (see condition_text).
std::string knob_text(const Rows& rows, const Row& row);

/// The row's values of those conditions that vary: "loss 0.01"; empty if none does. Settings
/// compare fairly only under the same condition.
std::string condition_text(const Rows& rows, const Row& row);

/// Axes that are named by their place in the scenario get a name that reads well, unless two would
/// have the same.
void name_pointers(std::vector<Parameter>& parameters);

/// "stall at 1h with partition at 2h" as "the stall at 1 h with the partition at 2 h".
std::string format_triggering_fault(const std::string& entry);

/// Whether rows of this kind and label can be those of the counter that `pull` brings along.
inline bool may_be_counter(std::string_view kind, std::string_view label) {
  return kind == "health_check" && label == "pull";
}

}  // namespace flatline::results
