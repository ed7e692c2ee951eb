#pragma once
// What a user asks of a table: its targets, the rule of choice, and how much of an answer is
// needed.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/units.hpp"
#include "flatline/base/preference.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/scenario/target.hpp"

namespace flatline::conclusion {

/// How much of an answer is needed. Each has all that the one before has.
enum class Depth : std::uint8_t {
  rows,  ///< What the rows say. No worse world is simulated.
  /// Final verdicts, for an exit code. They differ only if an older table understates its rates.
  verdicts,
  choice,        ///< With its headroom, its groups and the next step.
  shown_choice,  ///< The same, with the trials that the folder has kept from its page.
  page           ///< With the current setting, the curves and the margins.
};

struct Question {
  std::vector<scenario::Target> targets = {};
  std::optional<double> headroom = {};  ///< As Scenario::headroom.
  std::optional<Preference> prefer = {};
  std::optional<scenario::Costs> costs = {};  ///< They choose in place of `prefer`.
  Depth depth = Depth::choice;
  bool has_margins = true;  ///< Otherwise a page goes without them.

  // What the scenario tells.
  std::shared_ptr<const scenario::Scenario> scenario = {};  ///< Null for a trace.
  std::optional<Duration> simulated = {};  ///< The length of a replication. Empty for a trace.
  std::uint32_t replications = 1;
  bool can_estimate = false;  ///< --down-to serves the scenario.
  /// The rarest false alarms of one pair that the record behind the scenario can tell.
  std::optional<double> rarest_per_hour = {};
  std::string doubt = {};  ///< As Evidence::doubt.

  // What the table tells. for_table() fills it in.
  std::set<std::int64_t> lost_majority = {};  ///< The cells in which some crash has no failover.
  /// Where several entries of `watch` make one system, a limit per cluster holds for their sum.
  /// This has it by the target's state and by cell, for a week.
  std::shared_ptr<const std::map<std::pair<std::string, std::int64_t>, Estimate>> of_system = {};
  double nodes_of_system = 0;  ///< The watched nodes of all those entries.

  [[nodiscard]] bool limits_time() const;
  [[nodiscard]] bool limits_rate() const;
};

/// Targets as --within and --at-most take them. Throws Failure(kUsage), also for two on one
/// measure.
std::vector<scenario::Target> given_targets(const std::vector<std::string>& within,
                                            const std::vector<std::string>& at_most);

/// The targets of a scenario. A target in `given` replaces those on the same measure.
std::vector<scenario::Target> with_given(std::vector<scenario::Target> of_scenario,
                                         const std::vector<scenario::Target>& given);

/// The scenario's own question. `simulated` is false if a trace was replayed.
Question question_for(const scenario::Scenario& scenario, bool simulated);

/// The file in which the folder of a replay keeps Question::doubt, if there is one.
inline constexpr const char* kDoubtFile = "doubt.txt";

/// For the rows that a replay has left in this folder.
Question question_for_replay(const scenario::Scenario& scenario, const std::string& folder);

/// The question in the scenario.json of a results folder, with_given() these targets. Throws
/// Failure if the folder cannot be read.
Question question_in(const std::string& folder, const std::vector<scenario::Target>& given = {});

/// Adds the target of at most one false alarm a month if there are no targets.
Question with_usual_limit(Question question);

/// Without the targets of the whole cluster.
Question for_each_node(Question question);

/// Adds that target unless false alarms have a limit. The rule `safe` aims at it.
Question with_usual_aim(Question question);

}  // namespace flatline::conclusion
