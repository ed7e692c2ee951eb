#pragma once

#include <cstddef>
#include <string>

#include "flatline/report/conclusion.hpp"

namespace flatline::report {

/// The first lines of summary_text(): the choice and its figures. No doubt changes them.
std::string summary_lead(const Conclusion& conclusion, std::size_t width);

}  // namespace flatline::report
