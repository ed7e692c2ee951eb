#pragma once
// A conclusion for scripts.

#include <string>

#include "flatline/report/conclusion.hpp"

namespace flatline::report {

inline constexpr const char* kConclusionFile = "conclusion.json";

/// The choice, its margins, and what the grid leaves open beside it. It ends in a line break.
std::string conclusion_json(const Conclusion& conclusion);

}  // namespace flatline::report
