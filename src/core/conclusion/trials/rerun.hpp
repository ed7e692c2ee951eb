#pragma once
// Simulates a few settings again in a changed world, and measures them as a sweep would.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "base/budgets.hpp"
#include "conclusion/verdict/question.hpp"
#include "results/consequence.hpp"
#include "sweep/evaluate.hpp"
#include "sweep/work_size.hpp"

namespace flatline::conclusion {

/// Whether a node fares the same if the others are not watched.
bool are_pairs_independent(const scenario::Scenario& scenario);

/// Whether no detector remembers anything, and no fault strikes a monitor.
bool is_memoryless_in(const sweep::World& world);

/// Takes out the one-off faults, and shortens the run as far as the targets allow.
void prepare_rerun(sweep::World& world, const Question& question);

/// Where rates are estimated, a few nodes of each kind give the detection times of a large cluster.
/// The world must not be changed afterwards.
sweep::World with_few_nodes(sweep::World world, const Question& question);

/// Asks only on which side of each limit a rate lies. The limits count with `share` of their value.
std::vector<sweep::WantedRate> wanted_for(const Question& question,
                                          const scenario::Scenario& scenario, double share = 1);

/// Whether the times that the question limits are precise, or clearly too long. With `side_only`, a
/// time within its limit need not be precise either.
bool knows_times(const std::vector<sweep::SettingRows>& settings, const Question& question,
                 bool side_only);

/// When a team gets crash experiments, if a target limits the time. A verdict needs only one miss.
enum class WhenTimed : std::uint8_t { first, if_quiet, always };

/// What a rerun is for.
struct Rerun {
  std::vector<sweep::WantedRate> rates = {};  ///< They are estimated if the scenario has "down_to".
  WhenTimed times = WhenTimed::first;
  double give_up_ns = budget::kRerunEstimateNs;
  /// If false, a rate that lies close to its limit stays undecided, which saves most of the work.
  bool decides_close_rates = true;
};

/// Evaluates as much as the verdicts on the question need. If all settings miss a limit on the time
/// that comes first, their rates are only counted. It reports no progress.
sweep::Evaluated rerun(const sweep::World& whole, const Question& question, const Rerun& how,
                       sweep::Budget& budget, const sweep::Control& control);

/// Picks among the rows of one setting. An empty `state` means the state that a cluster acts on.
template <typename Row, typename StateOf>
const Row& row_in_state(const std::vector<Row>& rows, const std::string& state, StateOf state_of) {
  std::vector<std::string> states(rows.size());
  std::transform(rows.begin(), rows.end(), states.begin(), state_of);
  return rows[results::decisive_state(states, state).value_or(0)];
}
inline const results::Row& row_in_state(const std::vector<results::Row>& rows,
                                        const std::string& state) {
  return row_in_state(rows, state, [](const results::Row& row) { return row.state; });
}

}  // namespace flatline::conclusion
