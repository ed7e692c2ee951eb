#pragma once
// Adjusts resolved_json() for the scenario.json of a results folder, so that the axes of a
// parameter sweep still find the faults and links that they vary.

#include <string>

#include "flatline/scenario/scenario.hpp"

namespace flatline::scenario {

/// `resolved` sorts the faults by kind. If an axis names a fault by its index in the list, the
/// result has the faults as `document` writes them, so that the axis finds the same fault again.
/// Likewise it keeps the jitter of a link beside its delay if an axis changes links.
std::string with_faults_in_place(const std::string& resolved, const Document& document,
                                 const Sweep& sweep);

}  // namespace flatline::scenario
