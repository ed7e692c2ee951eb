#pragma once
// Faults at a set time that do not repeat until the run ends. They have no rate, so estimates leave
// them out.

#include <optional>
#include <string>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// The scenario without crashes, gray failures and one-off faults: all that is left has a rate.
scenario::Scenario steady_part(scenario::Scenario scenario);

/// When the last fault at a set time first strikes; nothing if there is none.
std::optional<Duration> last_set_time(const world::Faults& faults);

/// For each row of a tally, the one-off faults that make a false alarm: "partition at 1h".
std::vector<std::vector<std::string>> tripped_by(
    const scenario::Scenario& scenario, const std::vector<scenario::JudgedSetting>& settings,
    Duration warm_up);

}  // namespace flatline::rare
