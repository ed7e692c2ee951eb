#pragma once
// Holds which detector setting a parameter sweep recommends and why, for web page and terminal.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "flatline/report/asked.hpp"
#include "flatline/report/grid.hpp"

namespace flatline::report {

/// Why a setting was chosen.
enum class Ground : std::uint8_t {
  // With targets, and without the false alarms of one-off faults:
  met,       ///< It surely meets them.
  open,      ///< It may meet them, and no other setting surely does.
  unproven,  ///< The record behind the scenario is too short to promise them.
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
  std::size_t meeting = 0;  ///< Settings that meet the targets, if one-off faults are ignored.
  std::optional<GridPoint> best;
  /// The best is a fixed timeout, although another detector is up to 10 % faster.
  bool is_simpler = false;
  /// The fastest setting with the same Ground, if it lost a tie against the best.
  std::optional<GridPoint> faster;
  /// The best setting with the same Ground and clearly fewer messages.
  std::optional<GridPoint> cheaper;
  /// The next best setting with the same Ground. A setting that beats the best in time, rate or
  /// messages is preferred.
  std::optional<GridPoint> second;
  /// If no setting with the same Ground beats the best in anything: the best of the other settings
  /// that do.
  std::optional<GridPoint> runner_up;
  std::vector<GridPoint> rivals;  ///< The best of each other detector with the same Ground.
  /// If no setting meets both limits: the quietest that is fast enough, and the fastest that is
  /// quiet enough.
  std::optional<GridPoint> in_time, quiet_enough;
  /// The best setting and its neighbours on the trade-off curve, fastest first.
  std::vector<GridPoint> trade_offs;
  /// If a one-off fault trips the best: the fastest setting that none trips.
  std::optional<GridPoint> survivor = {};
  std::vector<GridPoint> programs = {};  ///< The best setting of each program.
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

struct Robustness;  // Internal.

struct Conclusion {
  GridInput input;
  Asked asked;
  Grid grid;
  /// The choice for all conditions together. Each setting counts with its worst time, rate and
  /// standing.
  Choice choice;
  /// The choices under at most 12 evenly spaced conditions. Empty if no condition varies.
  std::vector<ConditionChoice> by_condition;
  /// Usable settings that meet all targets under every condition, with one-off faults. The exit
  /// code depends on this.
  std::size_t meeting = 0;
  Doubts doubts = {};                                 ///< conclude() leaves them empty.
  std::shared_ptr<const Robustness> robustness = {};  ///< May be null.
};

/// Fails as read_grid() does. To write a page later, the tables of `input` must stay readable.
Result<Conclusion> conclude(GridInput input, Asked asked);

/// The answer, the room that it has, a small table, the cautions and a next step, in lines of at
/// most `width` columns.
std::string summary_text(const Conclusion& conclusion, std::size_t width);

}  // namespace flatline::report
