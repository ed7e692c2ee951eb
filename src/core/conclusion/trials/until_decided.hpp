#pragma once
// How long flatline run --until-decided simulates.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "loading/loading.hpp"
#include "sweep/execute.hpp"

namespace flatline::conclusion {

/// A plan whose worlds were measured, and wait to be kept in a folder.
struct SimulatedPlan {
  sweep::Plan plan;
  std::vector<results::TablePiece> worlds;
};

/// Makes the runs longer if they are too short for one of the faults, and the budget allows it.
void lengthen_runs(loading::LoadedScenario& loaded);

/// The `first` plan of `loaded`, with so many replications.
sweep::Plan with_replications(loading::LoadedScenario loaded, const sweep::Plan& first,
                              std::uint32_t replications);

/// Simulates more and more replications, until each target is met or missed, or until the work is
/// that of about a minute on one core. The work follows from the number of heartbeats, so that no
/// clock decides a result. `begin_round` says how to simulate the next plan. Throws Failure.
SimulatedPlan simulate_until_decided(
    const loading::LoadedScenario& loaded, const sweep::Plan& first,
    const std::function<sweep::ExecuteOptions(const sweep::Plan&)>& begin_round);

/// Whether simulate_until_decided would have ended with the rows of a finished folder. `first`: the
/// plan that it begins with; `plan`: that of the folder.
bool is_decided(const std::string& folder, const sweep::Plan& first, const sweep::Plan& plan);

}  // namespace flatline::conclusion
