#pragma once
// What a scenario's costs mean for its plan: how often its nodes crash, and which rate of false
// alarms is too low to matter.

#include "sweep/plan.hpp"

namespace flatline::loading {

/// The crashes a second that stop one node, or with costs per cluster, that stop all. Throws
/// Failure(kUsage) if neither the costs nor the faults have any.
double costly_crashes(const scenario::Scenario& scenario, const scenario::Costs& costs);

/// The false alarms of a node a month that cost as much as detecting each crash half an interval
/// later. Throws as costly_crashes() does.
double negligible_alarms(const scenario::Scenario& scenario, const scenario::Costs& costs);

/// Throws Failure(kUsage) if these costs cannot choose among the settings of the plan.
void require_costs_fit(const sweep::Plan& plan, const scenario::Costs& costs);

}  // namespace flatline::loading
