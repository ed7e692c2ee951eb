#pragma once
// The bound of a rate without one-off faults, which only tables up to edition 5 lack.

#include <functional>

#include "flatline/scenario/scenario.hpp"
#include "results/rows.hpp"

namespace flatline::conclusion {

/// Gives the upper bound on the false alarms per hour of a row whose false alarms, if any, all come
/// from such faults, or NaN. It is unset if the scenario has none, or if no row's bound is known.
std::function<double(const results::Row&)> bound_without_one_offs(
    const scenario::Scenario& scenario);

}  // namespace flatline::conclusion
