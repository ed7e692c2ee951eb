#pragma once
// Builds the simulations ("worlds") in which `tune` tries settings, and chooses their method.

#include <cstdint>
#include <string>
#include <vector>

#include "tune/trials/trial.hpp"

namespace flatline::study {

/// About how many nanoseconds of a core with 2 GHz one second of one watched node takes, if
/// `judges` settings are judged one by one.
double ns_of_node_second(const scenario::Scenario& scenario, std::size_t judges);

/// Chooses one method for the rates of false alarms that works in all these setups.
Method method_for(const std::vector<ClusterSetup>& setups, const TrialOptions& options);

/// What a world is simulated for.
enum class Purpose : std::uint8_t {
  timing,         ///< A short run, for the detection times.
  estimate,       ///< A short run beside the estimate.
  count,          ///< A long run, for the false alarms alone.
  count_of_links  ///< The same without the faults that the estimate forces.
};

/// Describes one round of simulation.
struct TrialRun {
  Purpose purpose = Purpose::timing;
  std::uint64_t number = 0;  ///< Runs with another number get other faults.
  /// A count shares its work among `conditions`, and simulates `judges` settings one by one.
  std::size_t conditions = 1, judges = 1;
};

/// Builds the worlds of a setup, by condition and host. Each cell is a setting to simulate there.
std::vector<std::vector<sweep::World>> trial_worlds(const ClusterSetup& setup,
                                                    const std::vector<sweep::Cell>& cells,
                                                    const TrialRun& run,
                                                    const TrialOptions& options);

/// Returns the scenario's own warm-up, or else the one that the world's cells need.
Duration warm_up_for_cells(const sweep::World& world);

/// Whether the network or a fault can make a false alarm. Crashes cannot.
bool may_alarm_by_itself(const scenario::Scenario& scenario);

/// For each cell, the one-off faults that make a false alarm in this state: "the stall at 10 min".
/// For an estimate, faults that repeat a few times are among them.
std::vector<std::string> tripping_one_offs(const ClusterSetup& setup,
                                           const std::vector<sweep::Cell>& cells,
                                           const std::string& state, bool is_estimated);

}  // namespace flatline::study
