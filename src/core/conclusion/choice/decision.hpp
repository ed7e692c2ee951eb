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
  met,       ///< It surely meets them.
  open,      ///< It may meet them, and no other setting surely does.
  unproven,  ///< The record behind the scenario is too short to promise them.
  tripped,   ///< All settings miss them, and this one only because a one-off fault trips it.
  nearest,   ///< All settings miss them, and this one comes nearest.
  // Without targets:
  least_loss,    ///< It loses the least time.
  surely_quiet,  ///< It surely makes at most one false alarm a node and month.
  /// The fastest that made at most that many. The run is too short to prove the rate.
  seems_quiet,
  quietest,   ///< All made more. This is the fastest of those with about the fewest.
  too_noisy,  ///< Like `quietest`, but all made more than one a day.
  // Either way:
  nothing  ///< There is no setting, or all suspect healthy nodes all the time.
};

/// Why the rule `safe` has taken its setting.
struct SafeReason {
  enum class Kind : std::uint8_t {
    kept,     ///< It is the current setting.
    room,     ///< It waits about twice as long as it must.
    longest,  ///< The time limit allows no longer wait.
    least     ///< Shorter waits would do here, but nobody should deploy them.
  };
  Kind kind = Kind::room;
  MeasuredSetting by_steps;  ///< The choice if the current setting were not kept.
  /// The shortest wait on that line that is quiet enough, if a shorter one is not.
  std::optional<MeasuredSetting> shortest = {};
  bool changes_interval = false;
  bool misses_aim =
      false;             ///< Only the time has a limit, and no setting in time keeps one a month.
  bool is_thin = false;  ///< The current setting only just meets the limits.
  bool is_near = false;  ///< No value between the listed ones would be clearly better.
};

/// A choice among the settings of a table.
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
  std::optional<SafeReason> safe = {};  ///< If that rule has chosen.
  bool is_by_costs = false;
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

/// The setting that the user runs.
struct Current {
  std::string name;
  std::optional<MeasuredSetting> worst = {};  ///< Under all conditions. Empty if not measured.
  std::vector<MeasuredSetting> points = {};   ///< One for each condition.
  std::shared_ptr<const MeasuredTable> table = {};  ///< Its own, if no axis lists it.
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
  const sweep::Plan* plan = nullptr;    ///< That of `input`, if it has the cells of the grid.
  std::optional<Current> current = {};  ///< Only where no axis lists it.
  bool keeps_unlisted = false;  ///< That setting wins over the choice among the listed ones.
  std::optional<Weighing> weighing = {};  ///< If the settings have their lost time.

  /// The setting that the answer is about.
  [[nodiscard]] const std::optional<MeasuredSetting>& chosen() const {
    return keeps_unlisted ? current->worst : choice.best;
  }
  /// Whether it surely meets the user's limits. Only that gives exit code 0.
  [[nodiscard]] bool meets_limits() const { return keeps_unlisted || choice.ground == Ground::met; }
  /// Whether flatline has searched the values of some axis.
  [[nodiscard]] bool is_searched() const;

  /// Whether today's simulation of the plan gives the rows.
  [[nodiscard]] bool can_be_rerun() const {
    return plan != nullptr && !input.source.replayed && !input.source.earlier &&
           input.source.complete;
  }
};

/// Chooses by the rows alone. The cell `preferred` wins if it meets the targets.
Decision decide_by_rows(MeasuredTable table, Asked asked, Grid grid,
                        std::optional<std::int64_t> preferred = {});

/// Chooses again, after the grid has changed.
void choose_by_rows(Decision& decision, std::optional<std::int64_t> preferred = {});

/// Why no worse world can be simulated, as a clause. Empty if one can.
std::string obstacle_to_trials(const Decision& decision);

/// The cell of a setting under each condition.
std::vector<std::size_t> cells_of_setting(const Grid& grid, const MeasuredSetting& setting);

/// The world of a setting under each condition, also of an unlisted current one. REQUIRES: `plan`.
std::vector<sweep::World> worlds_of(const Decision& decision, const MeasuredSetting& setting);

}  // namespace flatline::conclusion
