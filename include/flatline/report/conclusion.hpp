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
  // With targets, and without the false alarms of one-off faults:
  met,       ///< It surely meets them.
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
  std::size_t meeting = 0;  ///< Without the false alarms of one-off faults.
  std::optional<GridPoint> best;
  /// The best is a fixed timeout, although another detector is up to 10 % faster.
  bool is_simpler = false;
  /// The fastest on the same ground, if the best is slower and won a tie against it.
  std::optional<GridPoint> faster;
  std::optional<GridPoint> cheaper;  ///< The best on the same ground with clearly fewer messages.
  /// The best of the others on the same ground. One that gains something comes first.
  std::optional<GridPoint> second;
  /// Where no second gains anything: the nearest of all others that do.
  std::optional<GridPoint> runner_up;
  std::vector<GridPoint> rivals;  ///< The best of each other detector on the same ground.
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
