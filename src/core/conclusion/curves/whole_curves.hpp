#pragma once
// Measures the lines of a sweep between its listed settings, and finds the best value on them.

#include <optional>
#include <vector>

#include "conclusion/conclusion.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// Lines that the folder has are not measured again. REQUIRES: the table has its plan.
MeasuredLines lines_of(const Conclusion& conclusion, const sweep::Control& control);

}  // namespace flatline::conclusion
