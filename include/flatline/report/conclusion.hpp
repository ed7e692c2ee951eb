#pragma once
// Which setting of a grid to take. The page and the terminal are two views of this.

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
  // With targets:
  met,       ///< It surely meets them.
  tripped,   ///< It stands better than all others do, but only without the one-off faults.
  open,      ///< It may meet them, and no other setting surely does.
  unproven,  ///< The record behind the scenario is too short to promise them.
  nearest,   ///< All miss them, and it comes nearest.
  // Without targets:
  surely_quiet,  ///< The fastest that surely makes at most one false alarm a node and month.
  seems_quiet,   ///< The fastest that made so few. The run is too short to prove that of any.
  quietest,      ///< All made more. It is the fastest of those that made about the fewest.
  too_noisy,     ///< The same, and all made more than one a day.
  // Either way:
  nothing  ///< There is no setting, or all suspect healthy nodes all the time.
};

/// A choice among settings.
struct Choice {
  Ground ground = Ground::nothing;
  std::size_t settings = 0;
  std::size_t meeting = 0;  ///< As the table counts them.
  std::optional<GridPoint> best;
  /// The best is a fixed timeout, although another detector is up to 10 % faster.
  bool is_simpler = false;
  std::optional<GridPoint> cheaper;  ///< The best on the same ground with clearly fewer messages.
  std::optional<GridPoint> second;   ///< The best of the others on the same ground.
  std::optional<GridPoint> runner_up;  ///< Where there is no second: the nearest of all others.
  std::vector<GridPoint> rivals;     ///< The best of each other detector on the same ground.
  /// The quietest that is fast enough, and the fastest that is quiet enough, if none is both.
  std::optional<GridPoint> in_time, quiet_enough;
  /// The best and its neighbours among the settings that no other one beats, fastest first.
  std::vector<GridPoint> trade_offs;
};

struct ConditionChoice {
  std::size_t condition = 0;  ///< In Grid::conditions.
  Choice choice;
};

struct Conclusion {
  GridInput input;
  Asked asked;
  Grid grid;
  /// Under all conditions at once: each setting has its worst time, rate and standing.
  Choice choice;
  /// Of at most 12 conditions, evenly chosen. Empty if no condition varies.
  std::vector<ConditionChoice> by_condition;
  /// Rows that meet all targets, under any condition. The exit code depends on this.
  std::size_t meeting = 0;
};

/// Fails as read_grid() does. The tables of `input` must stay readable for a page.
Result<Conclusion> conclude(GridInput input, Asked asked);

/// The conclusion and a small table, in lines of at most `width` columns. From 80 columns on it has
/// at most 20 lines.
std::string summary_text(const Conclusion& conclusion, std::size_t width);

}  // namespace flatline::report
