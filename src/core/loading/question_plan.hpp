#pragma once
// Decides what `run`, `sweep` and their kin measure. That depends on the scenario and its targets,
// and never on where the output goes. So a stored scenario gives the same plan again.

#include <string>

#include "loading/loading.hpp"

namespace flatline::loading {

/// The "down_to" that the plan's targets need: once a year, or rarer.
std::string depth_for(const sweep::Plan& plan, const std::vector<scenario::Target>& targets);

/// Adds the estimate that comes by itself. A sweep always gets it. A run gets it if a target limits
/// false alarms, or if its count would meet too few phases. A plan stays as it is if its scenario
/// has a "down_to", also "none", or a program, or if it was fitted to a recording.
sweep::Plan with_needed_estimate(sweep::Plan plan);

/// The plan for the question in `loaded`, with or without its axes. The scenario's own "down_to"
/// shortens a run that is far longer than detection times need, and `loaded` then has that
/// duration. Throws Failure(kInvalid).
sweep::Plan plan_for(LoadedScenario& loaded, bool axes);

}  // namespace flatline::loading
