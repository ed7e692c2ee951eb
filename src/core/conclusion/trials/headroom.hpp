#pragma once
// Chooses among the settings that still meet their targets in worse worlds.
// docs/reference/RESULTS.md defines headroom.

#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "conclusion/choice/robustness.hpp"
#include "conclusion/verdict/question.hpp"
#include "sweep/control.hpp"
#include "sweep/plan.hpp"

namespace flatline::conclusion {

/// The settings that meet the targets in the scenario itself.
struct Contest {
  struct Setting {
    std::size_t family = 0;  ///< Settings with the same number can be simulated together.
    double time_s = 0, messages = 0;
    double rate = 0;            ///< Of false alarms, in any unit.
    std::size_t contender = 0;  ///< The detector. Each detector gets its own best setting.
  };
  using Numbers = std::vector<std::size_t>;
  using Rule = std::function<Numbers(const Numbers&)>;

  std::vector<Setting> settings;  ///< Not empty.
  /// A world for each condition, with these settings of one family as its cells.
  std::function<std::vector<sweep::World>(const Numbers&)> worlds_of;
  /// The best of these settings, and after it any other on which that choice depends.
  Rule best_of;
  /// Further rules, which also get their best setting. The settings of a batch share their luck, so
  /// the order of the rules must not depend on `chosen_rule`.
  std::vector<Rule> further_rules = {};
  std::size_t chosen_rule = 0;  ///< 0 is `best_of`, and 1 the first further rule.
  bool is_proved = true;        ///< Otherwise the scenario itself is simulated again too.
  bool has_details = false;     ///< The picks of all rules are needed, and those of the contenders.
  bool decides_close_rates = true;  ///< As in Rerun.
};

/// One of the worlds in which a setting has to meet the targets.
struct Stress {
  std::size_t condition = 0;
  std::optional<std::size_t> group;  ///< In unlike_groups(). Empty: all watched nodes.
  double round_trip = 1;             ///< A factor.

  bool operator==(const Stress&) const = default;
};

/// Makes the faults `factor` times as frequent and as long. Returns false if that is impossible.
bool apply_stress(sweep::World& world, const Stress& stress, double factor,
                  const Question& question);

struct HeadroomChoice {
  Headroom headroom;
  std::size_t setting = 0;
  Stress hardest = {};  ///< For that setting, at the factor that was asked for.
  /// The best setting of each other detector, or its quietest if none has the choice's headroom.
  std::vector<std::pair<std::size_t, RivalHeadroom>> rivals = {};
  // Both are empty unless the choice has all the headroom that was asked for.
  Contest::Numbers picks = {};                           ///< The best setting by each rule.
  std::vector<std::pair<std::size_t, bool>> tried = {};  ///< Whether a setting has that headroom.
};

/// Says which worse worlds the headroom of a setting covers. `worlds` has one for each condition.
void describe_stresses(const std::vector<sweep::World>& worlds, const Question& question,
                       Headroom& headroom);

/// REQUIRES: `question` has targets.
HeadroomChoice choose_with_headroom(const Contest& contest, double asked, const Question& question,
                                    const sweep::Control& control);

/// The settings that are found to have this headroom. The search ends once the best is known.
Contest::Numbers those_with_headroom(const Contest& contest, double factor,
                                     const Question& question, sweep::Budget& budget,
                                     const sweep::Control& control);

/// Whether the only cell of these worlds is found to lack kUsualHeadroom.
bool is_fragile(const std::vector<sweep::World>& worlds, const Question& question,
                const sweep::Control& control);

/// The number of worlds that a setting has to pass under one condition.
std::size_t count_stresses(const sweep::World& world, const Question& question);

}  // namespace flatline::conclusion
