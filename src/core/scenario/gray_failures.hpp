#pragma once
// In a gray failure a service dies while its heartbeats go on. Whether a setting can detect that
// follows from the scenario, and not from what a run happens to meet.

#include "flatline/scenario/scenario.hpp"

namespace flatline::scenario {

/// Whether gray failures strike a watched node.
bool has_gray_failures(const Scenario& scenario);

/// Whether they do, and neither the heartbeats nor the checks tell of the service.
bool misses_gray_failures(const Scenario& scenario);

}  // namespace flatline::scenario
