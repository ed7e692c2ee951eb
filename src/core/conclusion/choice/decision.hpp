#pragma once
// A table whose settings have their verdicts, and the choice among them.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/choice/robustness.hpp"
#include "conclusion/grid/grid.hpp"

namespace flatline::conclusion {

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
  std::optional<MeasuredSetting> best;
  /// The best is a fixed timeout, although another detector is up to 10 % faster.
  bool is_simpler = false;
  /// The fastest setting with the same Ground, if it lost a tie against the best.
  std::optional<MeasuredSetting> faster;
  /// If no setting meets both limits: the quietest that is fast enough, and the fastest that is
  /// quiet enough.
  std::optional<MeasuredSetting> in_time, quiet_enough;
  /// The best setting and its neighbours on the trade-off curve, fastest first.
  std::vector<MeasuredSetting> trade_offs;
  /// If a one-off fault trips the best: the fastest setting that none trips.
  std::optional<MeasuredSetting> survivor = {};
  /// The KEY=VALUE that give the best setting with `flatline run --set`. Empty if they are unknown.
  std::optional<std::vector<std::string>> set = {};
};

struct ConditionChoice {
  std::size_t condition = 0;  ///< In Grid::conditions.
  Choice choice;
};

/// What the worse worlds of --headroom tell. Settings go by their cells.
struct Robustness {
  std::optional<Headroom> headroom = {};                 ///< Empty if none was asked for.
  std::optional<std::int64_t> chosen = {};               ///< Set if headroom has made the choice.
  std::optional<MeasuredSetting> without_headroom = {};  ///< The choice without it, if another.
  std::map<Preference, std::int64_t> picks = {};         ///< What it picks by each rule.
  std::map<std::int64_t, RivalHeadroom> rivals = {};     ///< Its picks of the contenders that lost.
  std::map<std::int64_t, bool> has_headroom = {};        ///< If all that was asked was tried.

  /// Whether a setting is known to lack the headroom that the choice has.
  [[nodiscard]] bool lacks_headroom(std::int64_t cell) const {
    return (has_headroom.contains(cell) && !has_headroom.at(cell)) ||
           (rivals.contains(cell) && rivals.at(cell) == RivalHeadroom::less);
  }
};

struct Decision {
  MeasuredTable input;
  Asked asked;
  Grid grid;
  /// For all conditions together. Each setting counts with its worst time, rate and verdict.
  Choice choice = {};
  /// The choices under at most 12 evenly spaced conditions. Empty if no condition varies.
  std::vector<ConditionChoice> by_condition = {};
  Robustness robustness = {};
  const sweep::Plan* plan = nullptr;  ///< That of `input`, if it has the cells of the grid.

  /// Whether today's simulation of the plan gives the rows.
  [[nodiscard]] bool can_be_rerun() const {
    return plan != nullptr && !input.source.replayed && !input.source.earlier &&
           input.source.complete;
  }
};

/// Chooses by the rows alone. The cell `preferred` wins if it meets the targets.
Decision decide_by_rows(MeasuredTable table, Asked asked, Grid grid,
                        std::optional<std::int64_t> preferred = {});

/// The cell of a setting under each condition.
std::vector<std::size_t> cells_of_setting(const Grid& grid, const MeasuredSetting& setting);

}  // namespace flatline::conclusion
