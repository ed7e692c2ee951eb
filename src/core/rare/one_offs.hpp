#pragma once
// Faults at a set time that do not repeat until the run ends. They have no rate, so estimates leave
// them out.

#include <string>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// The scenario without crashes, gray failures and one-off faults. Every remaining fault recurs, so
/// its false alarms have a rate.
scenario::Scenario steady_part(scenario::Scenario scenario);

/// The time by which every scheduled fault has struck, and every one-off fault has had all its
/// repetitions. A run that is longer has the same one-off faults as the scenario. Zero if no fault
/// has a set time.
Duration last_set_time(const scenario::Scenario& scenario);

/// For each row of a tally, the one-off faults that make a false alarm: "partition at 1h".
std::vector<std::vector<std::string>> tripped_by(
    const scenario::Scenario& scenario, const std::vector<scenario::JudgedSetting>& settings,
    Duration warm_up);

}  // namespace flatline::rare
