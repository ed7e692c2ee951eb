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
  /// Whether it was tried, and no setting has all that was asked.
  [[nodiscard]] bool is_short() const { return obstacle.empty() && factor.value_or(0) < asked; }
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

/// Heartbeats that arrive exactly on a deadline. The tables count them as in time.
struct DeadlineTies {
  bool is_untried = false;      ///< The choice may rest on them.
  bool change_verdict = false;  ///< Only the tables have a setting that meets the targets.
  std::optional<GridPoint> choice_of_tables = {};  ///< If that is another.
};

/// Whether a setting has the headroom of the choice.
enum class RivalHeadroom : std::uint8_t { same, less, unknown };

/// A round value on a measured line that surely meets the targets, and is better than the choice.
struct Unlisted {
  std::string setting, label;
  std::vector<std::string> set;  ///< As Choice::set.
  std::string axis;              ///< The value of --axis that lists it.
  std::int64_t beside = 0;       ///< The cell of a listed setting on its line.
  double time_s = 0;
  Estimate rate;                   ///< As GridPoint::rate.
  std::optional<double> headroom;  ///< As Headroom::promised().
};

/// Options that change the outcome of the same command.
struct NextStep {
  enum class Kind : std::uint8_t {
    unlisted_value,  ///< Lists a value that meets the targets.
    headroom_value,  ///< Lists a value that has the headroom.
    estimate,
    longer_run,
    nearest_limit
  };
  Kind kind = Kind::nearest_limit;
  std::vector<std::string> add;
  double seconds = 0;  ///< About how long one core takes for it, if that is known.
};

struct Robustness {
  std::optional<Headroom> headroom;  ///< Empty if none was asked for.
  bool is_fragile = false;           ///< Only for `tune`, and without `headroom`.
  std::vector<GroupRate> groups;     ///< The worst first. Empty if they are alike or unknown.
  std::optional<Incident> incident;
  std::string conditions;  ///< Only for `tune`: the axes whose worst case the figures are.
  // Only for a grid.
  DialLines lines;
  std::optional<Unlisted> between;  ///< It is clearly better by the preference.
  /// It meets the targets, or has the headroom, where no listed setting does. If only the time has
  /// a limit, it is much quieter.
  std::optional<Unlisted> safer;
  std::optional<NextStep> next;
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
  std::map<Preference, std::int64_t> picks;   ///< The cell that headroom picks by each preference.
  std::map<std::int64_t, bool> has_headroom;  ///< By cell, if it was tried with all that was asked.
  /// By cell: what Choice::set would be for each contender, and for each row of the shortlist.
  std::map<std::int64_t, std::optional<std::vector<std::string>>> sets;

  [[nodiscard]] const std::optional<Unlisted>& unlisted() const {
    return between ? between : safer;
  }
  /// Whether a setting is known to lack the headroom that the choice has.
  [[nodiscard]] bool lacks_headroom(std::int64_t cell) const {
    return (has_headroom.contains(cell) && !has_headroom.at(cell)) ||
           (rivals.contains(cell) && rivals.at(cell) == RivalHeadroom::less);
  }
};

inline const Robustness& robustness_of(const Conclusion& conclusion) {
  static const Robustness kUnknown;
  return conclusion.robustness ? *conclusion.robustness : kUnknown;
}

/// The settings that were tried under every condition, each with its worst figures.
std::deque<GridPoint> settings_of(const Grid& grid);

}  // namespace flatline::report
