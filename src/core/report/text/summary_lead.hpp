#pragma once
// Writes the opening lines of the text summary: the recommended setting and its figures.

#include <cstddef>
#include <string>

#include "flatline/report/conclusion.hpp"

namespace flatline::report {

/// The first lines of summary_text(): the choice and its figures. No doubt changes them.
std::string summary_lead(const Conclusion& conclusion, std::size_t width);

}  // namespace flatline::report
