#pragma once
// What a user asks of a setting: "a crash noticed within 30 s, at most one false alarm per node and
// month".

#include <string>
#include <string_view>

#include "flatline/base/result.hpp"

namespace flatline::scenario {

/// A measure of a row that must not pass a bound.
struct Target {
  std::string measure;  ///< Its column: "detection_time_p99_s", "false_alarms_per_node_month".
  double most = 0;      ///< In the unit of that column, >= 0.
  std::string state;    ///< "majority"; empty: the state that a cluster acts on.
  std::string text;     ///< As a scenario writes it: "detection_time p99 <= 30s".
  // Of a rate, how its author counts; answers count in the same way.
  bool says_whose = false;  ///< He said himself whether it is that of a node or of the cluster.
  double count = 0;         ///< The number that he wrote: 3 of "3/90d".

  [[nodiscard]] bool is_rate() const { return !measure.starts_with("detection"); }
  /// Whether the false alarms of all nodes are counted together.
  [[nodiscard]] bool of_cluster() const { return measure == "false_alarms_per_cluster_week"; }
};

/// As a scenario writes it: "detection_time p99 <= 30s", "false_alarms <= 1 per node-month",
/// "false_alarms <= 20 per cluster-week of majority".
Result<Target> parse_target(std::string_view text);
/// As --within takes it: "30s", "p50:10s", "99 % : 30 s"; " of majority" may follow, as above.
Result<Target> parse_within(std::string_view text);
/// "p99.9:2s", "99.9 % : 2 s" and "p99.9 2s" as "p99.9" and the time; of a time alone no name.
struct QuantileText {
  std::string name, time;
};
QuantileText split_quantile(std::string_view text);
/// As --at-most takes it: "1/month", "3 per 90 days", "20 a week per cluster"; the same may follow.
Result<Target> parse_at_most(std::string_view text);

/// What "down_to" says to switch the estimate off.
inline constexpr std::string_view kNoEstimate = "none";
/// As --down-to takes it: "1/year", "once in 10 years". Gives false alarms of one node in a month.
Result<double> parse_down_to(std::string_view text);

}  // namespace flatline::scenario
