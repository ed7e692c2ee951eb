#pragma once
// The one type for a setting with its figures and its verdict, whether a table lists it or not.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/units.hpp"
#include "conclusion/costs/lost_time.hpp"
#include "conclusion/verdict/verdict.hpp"
#include "flatline/qos/cause.hpp"

namespace flatline::conclusion {

/// A detection time or a rate of false alarms, with what it is a figure of.
struct Figure : Estimate {
  struct Scope {
    std::string state;
    std::string group;  ///< The nodes that fare worst. Empty: all nodes, or no group is worse.
  };
  std::shared_ptr<const Scope> scope = {};  ///< Null if nothing was measured.
  /// In Grid::conditions, which are the entries of `watch` if those make one system. The worst time
  /// and the worst rate of a setting may come from different ones.
  std::uint32_t condition = 0;

  [[nodiscard]] std::string state() const { return scope ? scope->state : ""; }
  [[nodiscard]] std::string group() const { return scope ? scope->group : ""; }
  [[nodiscard]] const Estimate& numbers() const { return *this; }
  /// Replaces the numbers, and keeps what they are of.
  void set(const Estimate& numbers) { static_cast<Estimate&>(*this) = numbers; }
};

/// What one limit judges. A rate has its main cause, as in MeasuredSetting.
struct LimitFigure : Figure {
  float cause_share = 0;
  std::uint16_t cause = 0;
};

/// What the grid cannot tell about a setting that it does not list.
struct Unlisted {
  std::string name;
  std::optional<std::vector<std::string>> set;  ///< As Choice::set.
  std::vector<double> numbers = {};             ///< As numbers_of().
  // Only for a value on a line:
  std::string label = {};
  std::vector<std::string> axes = {};   ///< The values of --axis that list it.
  std::optional<double> headroom = {};  ///< As Headroom::promised().
};

/// One setting under one condition, or with its worst figures under all.
struct MeasuredSetting {
  /// Its row in the table. A setting between the listed ones has the place of its neighbour, and a
  /// current setting that no axis lists has the cell -1.
  std::int64_t cell = 0;
  std::uint32_t index = 0;      ///< In Grid::points.
  std::uint32_t row = 0;        ///< The row that supplies the rate, counted within the cell.
  std::uint32_t detector = 0;   ///< In Grid::detectors.
  std::uint32_t condition = 0;  ///< In Grid::conditions.
  std::uint32_t tripped = 0;    ///< In Grid::trips.
  Figure time;                  ///< Seconds until a crash is noticed, by Grid::time_measure.
  /// False alarms per second, without those of one-off faults: `node_rate`, or `cluster_rate` if
  /// the limit is on that. It has no mean if none was seen.
  Figure rate;
  double messages = kAbsent;  ///< Per second, of all nodes together.
  double watched = kAbsent;   ///< The cluster's rate divided by the rate of one node or pair.
  Judgement judged;
  float cause_share = 0;    ///< Of the most frequent cause; 0 if none is known.
  std::uint16_t cause = 0;  ///< In Rows::causes.
  bool is_of_pair = false;  ///< The rate is for one of several monitors of a node.
  bool is_assumed = false;  ///< See Row::assumed.
  bool always_suspects = false;
  bool misses_crashes = false;
  Figure cluster_rate = {};  ///< As `rate`, of all nodes together.
  Figure node_rate = {};     ///< As `rate`, of a node of the worst group.
  double average = kAbsent;  ///< The rate of an average node of its own row.
  double bytes = kAbsent;    ///< Per second, of all nodes together.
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
  std::vector<LimitFigure> by_limit = {};

  LostTime lost = {};

  // What a curve shows, in the state of `rate`.
  double value = kAbsent;  ///< Of the parameter that varies along its line. A time is in seconds.
  double mean_s = kAbsent, p99_s = kAbsent;
  Estimate monthly = {};       ///< The false alarms of an average node of its own row.
  double own_nodes = kAbsent;  ///< As `watched`, without the other entries of a system.

  bool is_listed = true;
  std::shared_ptr<const Unlisted> named = {};  ///< Set if it is not listed, but an answer names it.

  void put_under(std::uint32_t own_condition) {
    condition = time.condition = rate.condition = own_condition;
    cluster_rate.condition = node_rate.condition = own_condition;
    for (Figure& figure : by_limit) figure.condition = own_condition;
  }
};

}  // namespace flatline::conclusion
