#pragma once
// Points to "sample_nodes" if a run takes long because it simulates every node of a fleet.

#include <string>

#include "flatline/sweep/execute.hpp"
#include "study/loading.hpp"

namespace flatline::cli {

/// The hint for a plan that takes so many seconds of one core. Empty if that is short, or if a
/// sample is refused or would save little.
std::string fleet_hint(const study::LoadedScenario& loaded, const sweep::Plan& plan,
                       double seconds);

/// Before a run: prints its time and the hint, if there is one. Only then is the time measured.
void remark_on_fleet(const study::LoadedScenario& loaded, const sweep::Plan& plan,
                     sweep::Engine engine);

}  // namespace flatline::cli
