#include "scenario/gray_failures.hpp"

#include <algorithm>

namespace flatline::scenario {

bool has_gray_failures(const Scenario& scenario) {
  if (scenario.world.faults.gray_failures.empty()) return false;
  std::vector<bool> is_watched(scenario.world.cluster.size());
  for (const NodeId node : scenario.push.from) is_watched[node.value] = true;
  const auto has_watched = [&](const std::vector<NodeId>& nodes) {
    return std::ranges::any_of(nodes, [&](NodeId node) { return is_watched[node.value]; });
  };
  return std::ranges::any_of(scenario.world.faults.gray_failures, [&](const auto& fault) {
    return has_watched(fault.target.nodes) ||
           std::ranges::any_of(fault.target.places, has_watched, &world::Place::nodes);
  });
}

bool misses_gray_failures(const Scenario& scenario) {
  const protocol::PushSettings& push = scenario.push;
  return !push.reports_health && !(push.asks && push.asks->deep) && has_gray_failures(scenario);
}

}  // namespace flatline::scenario
