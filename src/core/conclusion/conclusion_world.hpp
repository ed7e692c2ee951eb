#pragma once
// Facts that a conclusion takes from the scenario, because the table lacks them.

#include <functional>

#include "flatline/report/asked.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::study {

report::UnlikeNodes unlike_nodes_of(const scenario::Scenario& scenario);

/// The function for Asked::bound_without_one_offs. Empty if the scenario has no one-off fault, or
/// if the bound cannot be computed.
std::function<double(const report::Row&)> bound_without_one_offs(
    const scenario::Scenario& scenario);

}  // namespace flatline::study
