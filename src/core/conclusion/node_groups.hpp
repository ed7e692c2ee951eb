#pragma once
// Groups the watched nodes by their links and faults, and measures each group's false alarms.

#include <string>
#include <vector>

#include "conclusion/doubts.hpp"
#include "report/choice/conclusion.hpp"
#include "sweep/groups.hpp"

namespace flatline::study {

using sweep::unlike_groups;

/// The groups whose nodes the only setting of this world never trusts in `state`.
std::vector<std::string> never_trusted_names(const sweep::World& world, const std::string& state);

/// Whether a node fares the same if the others are not watched.
bool are_pairs_independent(const scenario::Scenario& scenario);
/// Without the targets of the whole cluster.
Judging for_each_node(Judging judging);

/// The rates of one setting in `state`, with the worst group first. `worlds` has one for each
/// condition, and each group counts with its worst. Empty if they are alike, or if one is unknown.
std::vector<report::GroupRate> group_rates(const std::vector<sweep::World>& worlds,
                                           const Judging& judging, const std::string& state,
                                           const Effort& effort);

}  // namespace flatline::study
