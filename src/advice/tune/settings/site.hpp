#pragma once
// The settings that `tune` can try, and the worlds in which it tries them.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "flatline/sweep/plan.hpp"

namespace flatline::study {

/// A world that a setting meets.
struct Met {
  sweep::World world;         ///< Its cells are filled in when it is simulated.
  std::size_t condition = 0;  ///< Worlds of one condition are hosts of one network: they add up.
  double share = 1;           ///< Of the time simulated for its condition.
};

/// Values of the axes that an operator sets: name, value.
using Chosen = std::vector<std::pair<std::string, std::string>>;

class GridAxes;

/// Everything that an operator sets besides the detector, and the worlds there: one; or one for
/// each condition that the scenario sweeps (loss 0 %, loss 1 %), all of which a setting must stand.
struct Site {
  std::vector<Met> worlds;
  Chosen chosen;
  std::shared_ptr<const GridAxes> axes = {};  ///< Of the plan that the site comes from.

  [[nodiscard]] const scenario::Scenario& scenario() const { return worlds.front().world.scenario; }
  [[nodiscard]] Duration interval() const { return scenario().push.interval; }
};

/// Settings of one detector at one site that differ in its dial alone.
struct Line {
  std::size_t site = 0;
  std::size_t detector = 0;  ///< Its place in the scenario's list.
  scenario::JudgedSetting judged;
  std::optional<std::size_t> dial;         ///< Nothing: the one setting `judged`.
  std::vector<detect::Value> values;       ///< Of the dial, ascending: each later and quieter.
  bool given = false;                      ///< By the scenario's sweep: no others are tried.
  bool each_costs = false;                 ///< Many values take longer than one.
  std::vector<detect::Value> listed = {};  ///< The values that the scenario has, ascending.
  /// Whether "where" allows a setting under every condition. Unset if there is no "where".
  std::function<bool(const scenario::JudgedSetting&)> where = {};

  /// Those of these values of the dial that "where" allows.
  [[nodiscard]] std::vector<detect::Value> allowed(std::vector<detect::Value> wanted) const;
  [[nodiscard]] std::size_t size() const { return dial ? values.size() : 1; }
  /// REQUIRES: i < size().
  [[nodiscard]] scenario::JudgedSetting setting(std::size_t i) const;
};

/// Whether any number of values are judged as quickly as one.
bool is_one_line(const scenario::JudgedSetting& judged, std::size_t dial,
                 const std::vector<detect::Value>& values);

}  // namespace flatline::study
