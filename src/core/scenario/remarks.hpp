// Remarks on keys that a scenario may have, but that do less than their author expects.
#pragma once

#include <string>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::scenario {

/// Whole sentences, which every command that simulates the scenario shows.
std::vector<std::string> remarks_on_keys(const Scenario& scenario);

}  // namespace flatline::scenario
