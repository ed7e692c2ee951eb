#pragma once
// What a conclusion needs to know of the simulated world, beyond the rows of its table.

#include <functional>

#include "flatline/report/asked.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::study {

report::UnlikeNodes unlike_nodes_of(const scenario::Scenario& scenario);

/// For Asked::bound_without_one_offs. Unset if no fault happens once, or the bound cannot be known.
std::function<double(const report::Row&)> bound_without_one_offs(
    const scenario::Scenario& scenario);

}  // namespace flatline::study
