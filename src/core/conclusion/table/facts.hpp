#pragma once
// What an answer needs to know beyond its rows. The plan supplies these facts (plan_facts.hpp). For
// results without a plan, stored_facts.hpp reads them from the stored scenario.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "results/rows.hpp"
#include "results/watch_entries.hpp"

namespace flatline::conclusion {

/// A value of a parameter.
struct GridValue {
  std::string text;  ///< As in the table; empty where a row has none.
  double number = kAbsent;
  std::string said;  ///< Rounded, with its unit: "920 ms".
};

struct ColumnFacts {
  results::Parameter parameter;
  std::string key;  ///< The scenario's key that the column sets, whatever its axis is called.
  bool is_count = false;
  /// What the scenario has where an axis sets this column. Empty if that is no setting.
  std::optional<GridValue> today = {};
};

/// A key of `pull`.
struct PullKey {
  std::optional<std::size_t> axis;  ///< In Rows::parameters. Empty if no axis sets the key.
  std::string text;                 ///< Its value without an axis: "25 s".
};

/// Monitors send pings or checks, and wait for the answers.
struct Pulling {
  PullKey interval, wait, fall, rise;
  bool is_ping = false;  ///< `fall` is 1 in all settings.
  /// The scenario names detectors, and sets nothing for the counter of failures.
  bool is_counter_idle = false;
  bool keeps_connection = false;  ///< All checks go over one TCP connection.
};

struct Facts {
  bool is_planned = false;           ///< They come from the plan of these very rows.
  std::vector<ColumnFacts> columns;  ///< As Rows::parameters.
  bool is_run = false;               ///< The rows are those of `run`, which compares no grid.
  std::optional<Pulling> pull;       ///< Empty unless all rows are of one `pull`.
  bool names_pull = false;           ///< One of the scenario's detectors has the label "pull".
  bool is_connected = false;         ///< All pings go over TCP.
  /// Members act on each other. Trials of a fault cannot meet all their roles and states.
  bool has_roles = false;
  /// Both are false if nothing is lost or cut, or if the transport varies with an axis.
  bool has_tcp = false, has_udp = false;
  /// The interval that no axis has changed, if a proxy or a NAT may close an idle flow. Else
  /// absent.
  double idle_interval_s = kAbsent;
  bool idles_over_udp = false;
  /// Gray failures strike watched nodes, and no setting can detect them.
  bool misses_gray_failures = false;
  std::optional<std::int64_t> sample_nodes;
  double fewest_nodes = kAbsent;  ///< Of any world. Source::nodes has the most.
  double down_to = kAbsent;       ///< Per second.
  double rarest = kAbsent;        ///< Per second and node: the rarest rate that a record backs.
  double longest_silence_s = kAbsent, recorded_interval_s = kAbsent;  ///< Of that record.
  /// The interval that the scenario states. Absent if it follows a wait, or if protocols differ.
  double own_interval_s = kAbsent;
  bool has_current = false;              ///< The scenario without its axes is what the user runs.
  std::set<std::int64_t> two_holders;    ///< The cells whose timers let two nodes hold a lease.
  std::set<std::int64_t> lost_majority;  ///< The cells in which some crash can have no failover.
  results::WatchEntries entries;         ///< Empty without a plan.

  /// Whether a false alarm closes the connection. A custom detector's suspicion also does.
  [[nodiscard]] bool disconnects() const {
    return is_connected && pull && (pull->is_ping || pull->is_counter_idle);
  }
  [[nodiscard]] std::string alarm() const { return disconnects() ? "disconnect" : "false alarm"; }
};

}  // namespace flatline::conclusion
