#pragma once
// Holds the results of stress tests of the recommended setting: how it tolerates worse faults, and
// which nodes its false alarms strike. The module `conclusion` runs these simulations.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "flatline/report/conclusion.hpp"
#include "report/grid/dial_lines.hpp"

namespace flatline::report {

/// A choice with less headroom is called fragile.
inline constexpr double kUsualHeadroom = 1.5;

struct Headroom {
  double asked = 1;
  std::string obstacle = {};          ///< Why it cannot be computed, as a clause. Empty if it can.
  std::optional<double> factor = {};  ///< What the choice is shown to have.
  // What the worse worlds vary.
  bool has_faults = false, has_groups = false, has_round_trips = false;
  bool has_one_offs = false;                ///< They are left out there.
  bool has_rate_limit = true;               ///< Otherwise only detection times were judged there.
  std::vector<std::string> unchanged = {};  ///< The recurring faults that cannot be made worse.

  /// The factor, if it was tried and speaks for all recurring faults.
  [[nodiscard]] std::optional<double> promised() const {
    return asked == 1 || (has_faults && unchanged.empty()) ? factor : std::nullopt;
  }
};

/// Watched nodes with equal links and faults.
struct GroupRate {
  std::vector<std::string> names;
  Estimate monthly;                   ///< False alarms of one node.
  Standing standing = Standing::met;  ///< Against the targets that hold for each node.
  bool is_too_slow = false;           ///< That standing is one of the detection time.
};

/// One fault makes false alarms of several nodes.
struct Incident {
  std::string faults;  ///< "partitions"
  double per_second = 0;
  double nodes = 0;  ///< The median.
  bool has_all_nodes = false;
};

/// The timeout ends just when a heartbeat is due.
struct TimeoutTie {
  double longer_s = 0;
  double spared = 0;         ///< The share of false alarms that so much more time removes.
  bool is_of_choice = true;  ///< Otherwise it is the setting that the scenario has today.
};

/// Heartbeats that arrive exactly on a deadline. The tables count them as in time.
struct DeadlineTies {
  bool is_untried = false;      ///< The choice may rest on them.
  bool change_verdict = false;  ///< Only the tables have a setting that meets the targets.
  std::optional<GridPoint> choice_of_tables = {};  ///< If that is another.
};

/// Whether a setting has the headroom of the choice.
enum class RivalHeadroom : std::uint8_t { same, less, unknown };

/// The fastest value on any line that surely meets the targets.
struct Between {
  std::string setting, label;
  std::vector<std::string> set;  ///< As Choice::set.
  double time_s = 0;
};

struct Robustness {
  std::optional<Headroom> headroom;  ///< Empty if none was asked for.
  bool is_fragile = false;           ///< Only without `headroom`.
  std::vector<GroupRate> groups;     ///< The worst first. Empty if they are alike or unknown.
  std::optional<Incident> incident;
  std::optional<TimeoutTie> tie;
  std::string conditions;  ///< Only for `tune`: the axes whose worst case the figures are.
  // Only for a grid.
  DialLines lines;
  std::optional<Between> between;
  DeadlineTies deadline_ties;
  std::optional<std::int64_t> lost_in_a_row;  ///< The heartbeats that a fixed timeout can miss.
  std::vector<std::string> without_margin;    ///< The recurring faults that cannot be made worse.
  std::optional<GridPoint> without_headroom;  ///< The choice without headroom, if that is another.
  bool counts_loss = false;                   ///< The estimate of its team cannot force loss.
  bool omits_restarts = false;  ///< The estimate leaves out crashes that can cause false alarms.
  std::string lost_majority;    ///< Why some crashes have no failover, if that is plain.
  /// The groups that the first setting with GridPoint::never_trusts never trusts.
  std::vector<std::string> never_trusted;
  std::vector<GridPoint> worse_line;  ///< The choice and its neighbours in a worse world.
  /// By cell: the settings that headroom has picked for the contenders that lost.
  std::map<std::int64_t, RivalHeadroom> rivals;
  /// By cell: what Choice::set would be for the best setting of each contender.
  std::map<std::int64_t, std::optional<std::vector<std::string>>> sets;
};

inline const Robustness& robustness_of(const Conclusion& conclusion) {
  static const Robustness kUnknown;
  return conclusion.robustness ? *conclusion.robustness : kUnknown;
}

/// The settings that were tried under every condition, each with its worst figures.
std::deque<GridPoint> settings_of(const Grid& grid);

inline bool is_on_measured_line(const Conclusion& conclusion, const GridPoint& point) {
  return measured_line(robustness_of(conclusion).lines, point) != nullptr;
}

}  // namespace flatline::report
