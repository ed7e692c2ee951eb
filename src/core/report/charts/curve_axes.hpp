#pragma once
// The ticks of the curves' two axes, with labels in everyday units.

#include <vector>

#include "report/drawing/scale.hpp"

namespace flatline::report {

/// "500 ms", "1 s", "2 min". Their labels do not touch.
std::vector<Tick> time_ticks(const Scale& seconds);

/// "once a day", "once a month". They are at least `gap` apart.
std::vector<Tick> rate_ticks(const Scale& per_second, double gap);

}  // namespace flatline::report
