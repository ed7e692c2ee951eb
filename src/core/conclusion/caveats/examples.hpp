#pragma once
// Recognises the faults of a scenario that still have the example values of `flatline init`.

#include <string>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::conclusion {

/// The faults that still have the example values of `init`, named as in worsenings_of().
std::vector<std::string> examples_in(const scenario::Scenario& scenario);

}  // namespace flatline::conclusion
