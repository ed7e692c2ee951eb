// Chooses the places, such as racks or monitors, at which incidents.cpp simulates a shared fault.
#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "base/evenly.hpp"
#include "conclusion/caveats/incidents.hpp"
#include "world/fault_list.hpp"

namespace flatline::conclusion {
namespace {

// The watched nodes with a pair that has one end in `a`, and the other one in `b` if that is given.
std::vector<NodeId> watched_across(const protocol::PushSettings& push, const std::vector<NodeId>& a,
                                   const std::vector<NodeId>& b = {}) {
  const std::set<NodeId> in_a(a.begin(), a.end()), in_b(b.begin(), b.end());
  const auto crosses = [&](NodeId one, NodeId other) {
    return in_a.contains(one) && (b.empty() || in_b.contains(other));
  };
  std::vector<NodeId> out;
  for (std::size_t s = 0; s < push.from.size(); ++s) {
    const auto is_struck = [&](NodeId monitor) {
      return crosses(push.from[s], monitor) || crosses(monitor, push.from[s]);
    };
    if (std::ranges::any_of(push.monitors_of(s), is_struck)) out.push_back(push.from[s]);
  }
  return out;
}

// Samples places of each size, so that a few large ones are not missed. `strike_only` confines the
// fault of `world` to one of the `places`, and gives the nodes that it strikes there.
std::vector<SharedFault> sample_places(
    const sweep::World& world, const std::vector<std::vector<NodeId>>& places,
    const std::function<std::vector<NodeId>(std::size_t)>& strike_only) {
  constexpr std::size_t kMostPlaces = 6;
  const std::set<NodeId> monitors(world.scenario.push.to.begin(), world.scenario.push.to.end());
  std::map<std::pair<bool, int>, std::vector<std::size_t>> by_size;  // in half octaves
  for (std::size_t p = 0; p < places.size(); ++p) {
    const bool has_monitor =
        std::ranges::any_of(places[p], [&](NodeId node) { return monitors.contains(node); });
    const auto nodes = static_cast<double>(places[p].size());
    if (has_monitor || nodes > 1) by_size[{has_monitor, std::ilogb(nodes * nodes)}].push_back(p);
  }
  std::vector<SharedFault> out;
  for (const auto& [size, alike] : by_size) {
    const auto some = evenly(alike.size(), (kMostPlaces - 1) / by_size.size() + 1);
    for (const std::size_t i : some) {
      std::vector<NodeId> struck = strike_only(alike[i]);
      out.push_back({world, std::move(struck),
                     static_cast<double>(alike.size()) / static_cast<double>(some.size())});
    }
  }
  return out;
}

}  // namespace

std::vector<SharedFault> places_of_fault(sweep::World world, std::size_t number) {
  const auto all = list_of(world.scenario.world.faults);
  for (std::size_t other = all.size(); other-- > 0;) {
    if (other != number) all[other].remove();
  }
  const auto fault = list_of(world.scenario.world.faults).front();
  const protocol::PushSettings& push = world.scenario.push;
  auto& partitions = world.scenario.world.faults.random_partitions;
  if (!fault.silences()) return {};
  std::vector<std::vector<NodeId>> places;
  if (!partitions.empty() && std::exchange(partitions.front().each, false)) {
    for (const NodeId node : fault.sides->a) places.push_back({node});
    return sample_places(world, places, [&](std::size_t p) {
      return watched_across(push, fault.sides->a = places[p], fault.sides->b);
    });
  }
  if (fault.sides != nullptr)
    return {{world, watched_across(push, fault.sides->a, fault.sides->b)}};
  if (fault.together != nullptr) return {{world, watched_across(push, *fault.together)}};
  const world::FaultTarget whole = *fault.target;
  for (const world::Place& place : whole.places) places.push_back(place.nodes);
  for (const NodeId node : whole.nodes) places.push_back({node});
  return sample_places(world, places, [&](std::size_t p) {
    *fault.target = p < whole.places.size()
                        ? world::FaultTarget{{}, whole.stream, {whole.places[p]}}
                        : world::FaultTarget{places[p], whole.stream};
    return watched_across(push, places[p]);
  });
}

}  // namespace flatline::conclusion
