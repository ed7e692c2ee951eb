#pragma once
// Groups the watched nodes by their links and faults, and measures each group's false alarms.

#include <string>
#include <vector>

#include "conclusion/choice/robustness.hpp"
#include "conclusion/verdict/question.hpp"
#include "sweep/groups.hpp"

namespace flatline::conclusion {

using sweep::unlike_groups;

/// The groups whose nodes the only setting of this world never trusts in `state`.
std::vector<std::string> never_trusted_names(const sweep::World& world, const std::string& state);

/// The rates of one setting in `state`, with the worst group first. `worlds` has one for each
/// condition, and each group counts with its worst. Empty if they are alike, or if one is unknown.
/// The caller has the rate of the group with the name `judged`, so that one is only timed.
std::vector<GroupRate> group_rates(const std::vector<sweep::World>& worlds,
                                   const Question& question, const std::string& state,
                                   const std::string& judged, const sweep::Control& control);

}  // namespace flatline::conclusion
