#pragma once
// The settings that `tune` can try, and the worlds in which it tries them.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sweep/plan.hpp"

namespace flatline::study {

/// A world is one scenario to simulate. This adds how its results combine with those of others.
struct WeightedWorld {
  sweep::World world;         ///< Its cells are filled in when it is simulated.
  std::size_t condition = 0;  ///< Worlds of one condition are hosts of one network, and add up.
  double share = 1;           ///< The world gets this share of its condition's simulated time.
  /// Empty, or the same for the entries of `watch` that make one cluster under one condition.
  std::string system = {};
};

/// Holds the name and the value of each axis that an operator sets.
using Chosen = std::vector<std::pair<std::string, std::string>>;

class GridAxes;

/// A setup is all that an operator sets besides the detector, such as the heartbeat interval. It
/// has worlds for each condition that the scenario sweeps (loss 0 %, loss 1 %), and a setting must
/// meet the targets under all of them. Space::sites lists the setups of a search.
struct ClusterSetup {
  std::vector<WeightedWorld> worlds;
  Chosen chosen;
  std::shared_ptr<const GridAxes> axes = {};  ///< They belong to the plan that has this setup.

  [[nodiscard]] const scenario::Scenario& scenario() const { return worlds.front().world.scenario; }
  [[nodiscard]] Duration interval() const { return scenario().push.interval; }
  /// The worlds that make one cluster with this one, which is among them.
  [[nodiscard]] std::vector<std::size_t> entries_with(std::size_t world) const;
  /// The watched nodes of the largest cluster.
  [[nodiscard]] std::size_t nodes() const;
};

/// A range holds settings of one detector in one setup. They differ only in the tuned parameter
/// (the dial), such as the timeout. Space::lines has them.
struct SettingRange {
  std::size_t setup = 0;     ///< This is an index into the list of setups.
  std::size_t detector = 0;  ///< This is an index into the scenario's detectors.
  scenario::JudgedSetting judged;
  std::optional<std::size_t> dial;         ///< Without a dial, `judged` is the only setting.
  std::vector<detect::Value> values;       ///< The dial takes these, from short to long waits.
  bool given = false;                      ///< The sweep lists the values, so no others are tried.
  bool each_costs = false;                 ///< Many values take longer to simulate than one.
  std::vector<detect::Value> listed = {};  ///< The scenario names these values. They ascend.
  /// Tells whether "where" allows a setting under every condition. It is unset without a "where".
  std::function<bool(const scenario::JudgedSetting&)> where = {};

  /// Returns those of the wanted values of the dial that "where" allows.
  [[nodiscard]] std::vector<detect::Value> allowed(std::vector<detect::Value> wanted) const;
  [[nodiscard]] std::size_t size() const { return dial ? values.size() : 1; }
  /// REQUIRES: i < size().
  [[nodiscard]] scenario::JudgedSetting setting(std::size_t i) const;
};

/// Tells whether any number of values of the dial are simulated as quickly as one.
bool costs_as_one_value(const scenario::JudgedSetting& judged, std::size_t dial,
                        const std::vector<detect::Value>& values);

}  // namespace flatline::study
