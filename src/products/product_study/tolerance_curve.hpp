#pragma once
// Evaluates and combines curves of the chance of a false alarm by the length of a node's silence.

#include <vector>

#include "product_study/tolerance.hpp"

namespace flatline::study {

/// The value of a curve at any length.
Tolerance::Point point_at(const std::vector<Tolerance::Point>& points, double length_s);

/// Combines the curves of all roles. The chances are those of the first role. The alarms are summed
/// over all nodes that the scenario stops, or over the watched nodes if it stops none.
std::vector<Tolerance::Point> all_roles_together(const std::vector<Tolerance::Role>& roles,
                                                 const scenario::Scenario& scenario);

}  // namespace flatline::study
