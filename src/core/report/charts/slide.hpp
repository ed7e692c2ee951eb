#pragma once
// The chart of the contenders as a slide: 16:9, with the conclusion as its title.

#include <string>

#include "report/charts/curves.hpp"

namespace flatline::report {

/// `headline` is that of the answer. REQUIRES: `curves` has one panel, and draws something.
Svg slide_of(const Conclusion& conclusion, Curves curves, const std::string& headline,
             const std::string& caption);

}  // namespace flatline::report
