#pragma once
// How long flatline run --until-decided simulates.

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "cli/core/simulation.hpp"
#include "flatline/qos/tally.hpp"

namespace flatline::cli {

/// A plan whose worlds were simulated, and wait to be kept in a folder.
struct SimulatedPlan {
  sweep::Plan plan;
  std::vector<qos::Tally> worlds;
};

/// The same scenario with so many replications.
using PlanOf = std::function<sweep::Plan(std::uint32_t replications)>;

/// A longer duration, if the plan's runs are too short for one of its faults and the budget
/// allows longer runs.
std::optional<Duration> longer_runs(const sweep::Plan& plan);

/// Simulates more and more replications, until each target is met or missed, or until the work is
/// that of about a minute on one core. The work follows from the number of heartbeats, so that no
/// clock decides a result.
SimulatedPlan simulate_until_decided(const PlanOf& plan_of, const sweep::Plan& first,
                                     const Simulation& simulation, ProgressMeter& meter);

/// Whether simulate_until_decided would have ended with the rows of a finished folder. `first`: the
/// plan that it begins with; `plan`: that of the folder.
bool is_decided(const std::string& folder, const sweep::Plan& first, const sweep::Plan& plan);

}  // namespace flatline::cli
