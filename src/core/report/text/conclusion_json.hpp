#pragma once
// Writes the recommendation of a sweep as JSON for scripts.

#include <string>

#include "report/terms.hpp"

namespace flatline::report {

/// Returns the chosen setting, its margins and the untried ranges. The text ends in a line break.
std::string conclusion_json(const Conclusion& conclusion);

}  // namespace flatline::report
