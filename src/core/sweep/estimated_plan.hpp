#pragma once
// Decides which worlds of a plan get an estimate, and how long their ordinary runs have to be.

#include <optional>
#include <string>

#include "sweep/plan.hpp"

namespace flatline::sweep {

/// The duration to use if the plan says "down_to", and runs far longer than detection times need.
std::optional<Duration> shorter_duration(const Plan& plan);

/// Whether its scenario says "down_to": "none".
bool declines_estimate(const Plan& plan);
/// Whether some world gets an estimate.
bool has_estimate(const Plan& plan);
/// Whether some row of the plan's counts would meet too few phases to be trusted.
bool counts_few_phases(const Plan& plan);

/// The plan with a "down_to" that its scenario lacks, or without such a one. Worlds that cannot be
/// estimated stay counted. REQUIRES: make_plan() made the plan.
Plan with_estimate(Plan plan, const std::optional<std::string>& down_to);
/// The same, but all worlds stay counted if their estimates would take too long.
Plan with_affordable_estimate(Plan plan, const std::string& down_to);

/// The plan with shorter_duration(). Plan::resolved stays, so it is not for a results folder.
Plan shortened(Plan plan);

/// A sweep whose estimate is dear leaves out the states that no target judges.
Plan aimed(Plan plan);

}  // namespace flatline::sweep
