#pragma once
// Lists all parameters of a detector's setting, and finds the axes of a sweep that vary them.

#include <cstddef>
#include <string>
#include <vector>

#include "sweep/axes.hpp"
#include "tune/settings/cluster_setup.hpp"
#include "tune/tune.hpp"

namespace flatline::study {

/// One key of a detector, with the exact value that an operator sets.
struct DetectorKey {
  std::string name;   ///< "dead_after"
  std::string place;  ///< "/detectors/0/dead_after", "/watch/pull/fall"
  detect::Value value;
  bool is_default = false;
  bool is_dial = false;
};

/// Whether detector number `detector` is the counter of failed checks that "pull" brings.
bool is_counter(const scenario::Scenario& scenario, std::size_t detector);

/// All keys that have a value. A detector that the search adds is numbered after the scenario's.
std::vector<DetectorKey> detector_keys(const scenario::Scenario& scenario, std::size_t detector,
                                       const scenario::JudgedSetting& judged);

/// Two settings are the same exactly if these texts are equal.
std::string setting_key(const Chosen& chosen, std::size_t detector,
                        const scenario::JudgedSetting& judged);

/// What the axes of a plan list, and what its "where" allows.
class GridAxes {
 public:
  explicit GridAxes(const sweep::Plan& plan);

  /// The name of the axis that writes to exactly this place; empty if none does.
  [[nodiscard]] std::string name_at(const std::string& place) const;
  /// The same for the heartbeat interval.
  [[nodiscard]] std::string name_of_interval() const;
  /// Whether an axis writes to this place, or varies an object that contains it.
  [[nodiscard]] bool lists(const std::string& place) const;
  /// Whether "where" holds for these keys, in the world with these values of the world axes.
  [[nodiscard]] bool allows(const std::vector<std::string>& world_values,
                            const std::vector<DetectorKey>& keys) const;

 private:
  std::vector<sweep::PlacedAxis> axes_;
  std::string where_;
};

/// Sets the heartbeat interval in all worlds of the setup, and in their counters of failed checks.
void set_interval(ClusterSetup& setup, Duration interval);

/// Scenario files with the range's setting: one file, or one for each host in order. `flatline run`
/// gives the same figures from them, as exactly as their duration allows.
std::vector<report::SideFile> scenario_files(const TuneRequest& request, const ClusterSetup& setup,
                                             const SettingRange& range);

/// Sets a value of ClusterSetup::chosen, or adds it.
void choose_value(ClusterSetup& setup, const std::string& name, const std::string& value);

}  // namespace flatline::study
