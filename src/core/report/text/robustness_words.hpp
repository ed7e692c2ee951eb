#pragma once
// Phrases, for `sweep` and `tune`, how a setting tolerates worse faults (headroom), how groups of
// nodes fare, and which faults hit many nodes at once (incidents). Each sentence is empty if there
// is nothing to say.

#include <string>

#include "conclusion/verdict/asked.hpp"
#include "report/terms.hpp"

namespace flatline::report {

/// `has_others`: the setting was chosen among several.
std::string headroom_sentence(const Headroom& headroom, bool has_others);
std::string unknown_headroom_sentence(const std::string& reason);
/// Says that a rate per node is that of this group, and gives the `average` of all nodes a second.
std::string worst_group_sentence(const std::string& group, double average,
                                 const RatePeriod& period);
/// The same if the settings of a table differ in their worst groups.
std::string worst_groups_sentence(double average, const RatePeriod& period);

/// The same if the rate of the worst group is only an upper bound.
std::string unknown_group_sentence(double average, const RatePeriod& period);
/// Names a group whose own crashes take longer than the time limit.
std::string slow_group_sentence(const std::vector<GroupRate>& groups);
std::string incident_sentence(const std::optional<Incident>& found);
std::string lost_heartbeats_sentence(std::optional<std::int64_t> lost_in_a_row);
/// "the recorded pauses cannot be made worse"
std::string format_unchanged(const std::vector<std::string>& faults);

/// "all faults are 1.5 times as frequent and as long"
std::string format_worse_faults(const Headroom& headroom, double factor);

/// A JSON object with "headroom", "groups" and "incidents".
std::string robustness_json(const std::optional<Headroom>& headroom,
                            const std::vector<GroupRate>& groups,
                            const std::optional<Incident>& incident);

}  // namespace flatline::report
