#pragma once
// Arithmetic on the curves of a Tolerance.

#include <vector>

#include "flatline/study/tolerance.hpp"

namespace flatline::study {

/// The value of a curve at any length.
Tolerance::Point point_at(const std::vector<Tolerance::Point>& points, double length_s);

/// The chances of the first role, with the alarms of all nodes that the scenario stops. If it stops
/// none, those are the watched nodes.
std::vector<Tolerance::Point> all_roles_together(const std::vector<Tolerance::Role>& roles,
                                                 const scenario::Scenario& scenario);

}  // namespace flatline::study
