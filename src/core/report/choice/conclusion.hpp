#pragma once
// Holds which detector setting a parameter sweep recommends and why, for web page and terminal.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "report/choice/headroom.hpp"
#include "report/grid/grid.hpp"
#include "report/input/asked.hpp"

namespace flatline::report {

/// Why a setting was chosen.
enum class Ground : std::uint8_t {
  // With targets:
  met,       ///< It surely meets them. Only this gives exit code 0.
  open,      ///< It may meet them, and no other setting surely does.
  unproven,  ///< The record behind the scenario is too short to promise them.
  tripped,   ///< All settings miss them, and this one only because a one-off fault trips it.
  nearest,   ///< All settings miss them, and this one comes nearest.
  // Without targets:
  surely_quiet,  ///< The fastest that surely makes at most one false alarm a node and month.
  /// The fastest that made at most that many. The run is too short to prove the rate.
  seems_quiet,
  quietest,   ///< All made more. This is the fastest of those with about the fewest.
  too_noisy,  ///< Like `quietest`, but all made more than one a day.
  // Either way:
  nothing  ///< There is no setting, or all suspect healthy nodes all the time.
};

/// A choice among settings.
struct Choice {
  Ground ground = Ground::nothing;
  std::size_t settings = 0;
  std::size_t meeting = 0;  ///< Usable settings that meet all targets under every condition.
  std::optional<GridPoint> best;
  /// The best is a fixed timeout, although another detector is up to 10 % faster.
  bool is_simpler = false;
  /// The fastest setting with the same Ground, if it lost a tie against the best.
  std::optional<GridPoint> faster;
  /// If no setting meets both limits: the quietest that is fast enough, and the fastest that is
  /// quiet enough.
  std::optional<GridPoint> in_time, quiet_enough;
  /// The best setting and its neighbours on the trade-off curve, fastest first.
  std::vector<GridPoint> trade_offs;
  /// If a one-off fault trips the best: the fastest setting that none trips.
  std::optional<GridPoint> survivor = {};
  /// The KEY=VALUE that give the best setting with `flatline run --set`. Empty if they are unknown.
  std::optional<std::vector<std::string>> set = {};
};

struct ConditionChoice {
  std::size_t condition = 0;  ///< In Grid::conditions.
  Choice choice;
};

/// How much worse one trouble may be, all else being equal, while the choice meets its targets.
struct Margin {
  enum class Aspect : std::uint8_t { rate, length, level };
  enum class End : std::uint8_t {
    found,   ///< A little beyond `factor`, the choice is no longer sure to meet them.
    beyond,  ///< It still meets them at `factor`, the largest that is tried.
    unknown  ///< Nothing is known beyond `factor`.
  };
  std::string trouble;  ///< "pauses", "bursts of loss", "loss"
  Aspect aspect = Aspect::rate;
  double factor = 1;
  End end = End::unknown;
};

/// What a conclusion rests on. These facts come from the scenario, not from the table.
struct Doubts {
  std::vector<Margin> margins;        ///< The tightest first.
  std::vector<std::string> examples;  ///< The troubles that are still those of `flatline init`.
  bool has_only_examples = false;
  std::string tune_command;  ///< Asks the recording behind a fitted scenario. May be empty.
};

struct DialPoint {
  /// A listed setting, or a copy of its neighbour with this point's time and rate.
  GridPoint at;
  bool is_listed = false;
  double value = kAbsent;  ///< Of the dial. A time is in seconds.
  double mean_s = kAbsent, p99_s = kAbsent;
  Estimate monthly = {};
};

/// The settings under one condition that differ in one dial, and what was measured between them.
struct DialLine {
  std::optional<std::size_t> dial;  ///< In Rows::parameters. Empty for a setting on no line.
  std::string state;
  std::vector<DialPoint> points;  ///< By rising value.

  /// Whether straight pieces between its points follow the true curve.
  [[nodiscard]] bool is_measured() const;
  [[nodiscard]] std::vector<DialPoint> listed() const;
};
using DialLines = std::vector<DialLine>;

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

/// The current setting, where no axis lists it. Its points have no cell, and no place in the grid.
struct UnlistedCurrent {
  std::string name;
  std::optional<std::vector<std::string>> set;  ///< As Choice::set.
  std::optional<GridPoint> worst = {};  ///< Under all conditions. Empty if it was not measured.
  std::vector<GridPoint> points = {};   ///< One for each condition.
};

/// Options that change the outcome of the same command.
struct NextStep {
  enum class Kind : std::uint8_t {
    unlisted_value,  ///< Lists a value that meets the targets.
    headroom_value,  ///< Lists a value that has the headroom.
    faster_values,   ///< Lists shorter intervals and waits, of which one meets the targets.
    estimate,
    longer_run,
    nearest_limit
  };
  Kind kind = Kind::nearest_limit;
  std::vector<std::string> add;
  double seconds = 0;        ///< About how long one core takes for it, if that is known.
  std::string setting = {};  ///< Of faster_values: the one that the sweep will choose.
};

struct Conclusion {
  GridInput input;
  Asked asked;
  Grid grid;
  /// The choice for all conditions together. Each setting counts with its worst time, rate and
  /// standing.
  Choice choice;
  /// The choices under at most 12 evenly spaced conditions. Empty if no condition varies.
  std::vector<ConditionChoice> by_condition;

  // The rest needs further simulations, or the plan. conclude() leaves it empty.
  Doubts doubts = {};
  std::optional<Headroom> headroom = {};  ///< Empty if none was asked for.
  std::vector<GroupRate> groups = {};     ///< The worst first. Empty if they are alike or unknown.
  std::optional<Incident> incident = {};
  DialLines lines = {};
  std::optional<Unlisted> between = {};  ///< It is clearly better by the preference.
  /// It meets the targets, or has the headroom, where no listed setting does. If only the time has
  /// a limit, it is much quieter.
  std::optional<Unlisted> safer = {};
  std::optional<UnlistedCurrent> current = {};
  /// The command that has asked the folder another question than its sweep did. May be empty.
  std::string report_command = {};
  std::optional<NextStep> next = {};
  /// Another --out for that step, if the command has one. A folder holds one plan.
  std::string next_out = {};
  std::optional<std::int64_t> lost_in_a_row = {};  ///< The heartbeats that a timeout can miss.
  std::vector<std::string> without_margin = {};    ///< Recurring faults that cannot be made worse.
  std::optional<GridPoint> without_headroom = {};  ///< The choice without it, if that is another.
  bool counts_loss = false;                        ///< The estimate of its team cannot force loss.
  bool has_forgetful_monitor = false;              ///< Its restarts leave crashes undetected.
  bool misses_gray_failures = false;               ///< The choice cannot detect them.
  bool has_empty_window = false;   ///< That is why restarts trip the choice, if they do.
  std::string lost_majority = {};  ///< Why some crashes have no failover, if that is plain.
  /// The groups that the first setting with GridPoint::never_trusts never trusts.
  std::vector<std::string> never_trusted = {};
  std::vector<GridPoint> worse_line = {};  ///< The choice and its neighbours in a worse world.
  /// By cell: the settings that headroom has picked for the contenders that lost.
  std::map<std::int64_t, RivalHeadroom> rivals = {};
  std::map<Preference, std::int64_t> picks = {};   ///< The cell that headroom picks by each rule.
  std::map<std::int64_t, bool> has_headroom = {};  ///< By cell, if all that was asked was tried.
  /// By cell: what Choice::set would be for each contender, and for each row of the shortlist.
  std::map<std::int64_t, std::optional<std::vector<std::string>>> sets = {};

  [[nodiscard]] const std::optional<Unlisted>& unlisted() const {
    return between ? between : safer;
  }
  /// The options of the next step. REQUIRES: there is one.
  [[nodiscard]] std::vector<std::string> next_options() const {
    std::vector<std::string> all = next.value().add;
    if (!next_out.empty() && next->kind != NextStep::Kind::nearest_limit)
      all.insert(all.end(), {"--out", next_out});
    return all;
  }
  /// Whether a setting is known to lack the headroom that the choice has.
  [[nodiscard]] bool lacks_headroom(std::int64_t cell) const {
    return (has_headroom.contains(cell) && !has_headroom.at(cell)) ||
           (rivals.contains(cell) && rivals.at(cell) == RivalHeadroom::less);
  }
};

/// Fails as read_grid() does. To write a page later, the tables of `input` must stay readable.
Result<Conclusion> conclude(GridInput input, Asked asked);

}  // namespace flatline::report
