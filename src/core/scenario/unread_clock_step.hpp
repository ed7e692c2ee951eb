// Only the detector of a monitor reads a wall clock, so the step of any other clock changes
// nothing.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "flatline/base/holds.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::scenario {

/// A sentence on a clock step that has less effect than its author expects. Else empty.
inline std::string unread_clock_step(const Scenario& scenario) {
  const auto varies_clock = [](const Axis& axis) { return axis.name.ends_with("clock"); };
  const bool is_read =
      std::ranges::any_of(scenario.detectors, [](const auto& one) { return one.wall_clock; }) ||
      std::ranges::any_of(scenario.sweep.axes, varies_clock);
  for (const world::ClockStep& step : scenario.world.faults.clock_steps) {
    if (!is_read)
      return R"(The clock_step has no effect, because no detector has "clock": "wall".)";
    std::vector<NodeId> nodes = step.target.nodes;
    for (const world::Place& place : step.target.places)
      nodes.insert(nodes.end(), place.nodes.begin(), place.nodes.end());
    if (std::ranges::any_of(nodes, [&](NodeId node) { return holds(scenario.push.from, node); }))
      return "The clock_step has no effect on a sender's time stamps, because only a monitor's "
             "wall clock is simulated. For a sender that is behind, set the monitor's clock "
             "forward.";
  }
  return "";
}

}  // namespace flatline::scenario
