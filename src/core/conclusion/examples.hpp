#pragma once
// Recognises the example troubles of `flatline init` by their values.

#include <string>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::study {

/// The troubles that still have the values of the examples, named as in worsenings_of().
std::vector<std::string> examples_in(const scenario::Scenario& scenario);

}  // namespace flatline::study
