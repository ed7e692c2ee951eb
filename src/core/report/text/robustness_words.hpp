#pragma once
// Phrases, for `sweep` and `tune`, how a setting tolerates worse faults (headroom), how groups of
// nodes fare, and which faults hit many nodes at once (incidents). Each sentence is empty if there
// is nothing to say.

#include <string>

#include "report/choice/robustness.hpp"

namespace flatline::report {

/// `has_others`: the setting was chosen among several.
std::string headroom_sentence(const Robustness& found, bool has_others);
std::string unknown_headroom_sentence(const std::string& reason);
/// `average`: the false alarms per node and month of all nodes.
bool has_worse_group(const Robustness& found, double average);
std::string group_sentence(const Robustness& found, double average, const std::string& alarm,
                           bool is_per_hour);
/// For an average that meets the targets.
std::string failing_group(const Robustness& found);
std::string incident_sentence(const Robustness& found);
std::string lost_heartbeats_sentence(const Robustness& found);
/// "the recorded pauses cannot be made worse"
std::string format_unchanged(const std::vector<std::string>& faults);

/// "all faults are 1.5 times as frequent and as long"
std::string format_worse_faults(const Headroom& headroom, double factor);

/// A JSON object with "headroom", "groups" and "incidents".
std::string robustness_json(const Robustness& found);

}  // namespace flatline::report
