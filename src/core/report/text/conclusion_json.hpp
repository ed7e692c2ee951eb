#pragma once
// Writes the recommendation of a sweep as JSON for scripts.

#include <string>

#include "report/choice/conclusion.hpp"

namespace flatline::report {

inline constexpr const char* kConclusionFile = "conclusion.json";

/// Returns the chosen setting, its margins and the untried ranges. The text ends in a line break.
std::string conclusion_json(const Conclusion& conclusion);

/// The cell that the page of a folder has chosen, if it has a page.
std::optional<std::size_t> stored_choice(const std::string& folder);

}  // namespace flatline::report
