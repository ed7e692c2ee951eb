#include "rare/senders.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>

#include "flatline/rare/node_kinds.hpp"
#include "flatline/world/fault_list.hpp"
#include "scenario/node_sample.hpp"

namespace flatline::rare {
namespace {

constexpr std::size_t kMostClasses = 12;

using Marks = std::vector<std::int64_t>;

// For each node, the numbers of the node lists (of faults, links and clocks) that contain it. With
// `in_detail`, also its zone.
std::vector<Marks> marks_of(const world::Model& model, bool in_detail) {
  std::vector<Marks> marks(model.cluster.size());
  std::int64_t list = 0;
  const auto add = [&](const std::vector<NodeId>& nodes) {
    for (const NodeId node : nodes) marks[node.value].push_back(list);
  };
  const auto add_each = [&](std::initializer_list<const std::vector<NodeId>*> lists) {
    for (const std::vector<NodeId>* nodes : lists) {
      add(*nodes);
      ++list;
    }
  };
  for (const auto& fault : list_of(model.faults)) {
    if (fault.together != nullptr) add_each({fault.together});
    if (fault.sides != nullptr) add_each({&fault.sides->a, &fault.sides->b});
    if (fault.target == nullptr) continue;
    for (const world::Place& place : fault.target->places) add(place.nodes);
    ++list;
    add_each({&fault.target->nodes});
  }
  for (const world::LinkRule& rule : model.links) add_each({&rule.from, &rule.to});
  for (const world::ClockRule& rule : model.clocks) add_each({&rule.nodes});
  for (std::size_t i = 0; in_detail && model.zones && i < marks.size(); ++i)
    marks[i].push_back(-2 - model.zones->zone_of[i]);
  return marks;
}

// Groups the senders by their marks. With `with_monitors`, the marks of their monitors must be
// equal too.
std::vector<std::vector<std::size_t>> sorted_out(const scenario::Scenario& scenario, bool in_detail,
                                                 bool with_monitors) {
  std::map<Marks, std::size_t> kinds;
  std::vector<std::size_t> kind_of;
  for (Marks& marks : marks_of(scenario.world, in_detail))
    kind_of.push_back(kinds.emplace(std::move(marks), kinds.size()).first->second);
  const protocol::PushSettings& push = scenario.push;
  std::map<std::vector<std::size_t>, std::vector<std::size_t>> classes;
  for (std::size_t s = 0; s < push.from.size(); ++s) {
    const std::vector<NodeId> monitors = push.monitors_of(s);
    if (monitors.empty()) continue;
    std::vector<std::size_t> key;
    key.reserve(monitors.size() + 1);
    for (const NodeId monitor : monitors) key.push_back(kind_of[monitor.value]);
    std::sort(key.begin(), key.end());
    if (!with_monitors) key.clear();
    key.push_back(kind_of[push.from[s].value]);
    classes[key].push_back(s);
  }
  std::vector<std::vector<std::size_t>> out;
  out.reserve(classes.size());
  for (auto& [key, senders] : classes) out.push_back(std::move(senders));
  return out;
}

// Lists each sender in proportion to the nodes that it stands for, because the estimate draws
// evenly from the list.
std::vector<std::size_t> by_weight(const scenario::Scenario& scenario,
                                   const std::vector<std::size_t>& senders) {
  constexpr double kCopiesOfNode = 4;
  std::vector<std::size_t> out;
  double due = 0;
  for (const std::size_t sender : senders) {
    due += kCopiesOfNode * weight_of(scenario, scenario.push.from[sender]);
    out.resize(static_cast<std::size_t>(std::llround(due)), sender);
  }
  return out;
}

}  // namespace

std::vector<std::vector<NodeId>> kinds_of_watched(const scenario::Scenario& scenario) {
  using Watched = protocol::TeamSettings::Watched;
  std::vector<std::vector<NodeId>> out;
  if (!scenario.team) {
    for (const std::vector<std::size_t>& senders : sorted_out(scenario, true, true)) {
      std::vector<NodeId>& kind = out.emplace_back();
      kind.reserve(senders.size());
      for (const std::size_t sender : senders) kind.push_back(scenario.push.from[sender]);
    }
    return out;
  }
  const Watched whom = scenario.team->whom();
  if (whom != Watched::each_other && whom != Watched::some) return out;
  const std::vector<Marks> marks = marks_of(scenario.world, true);
  std::map<Marks, std::vector<NodeId>> kinds;
  for (const NodeId node : whom == Watched::some ? scenario.team->watched : scenario.push.from)
    kinds[marks[node.value]].push_back(node);
  for (auto& [key, nodes] : kinds) out.push_back(std::move(nodes));
  return out;
}

std::vector<SenderClass> classes_of(const scenario::Scenario& scenario) {
  auto sorted = sorted_out(scenario, true, true);
  const bool has_mixed_kinds = sorted.size() > kMostClasses;
  if (has_mixed_kinds) sorted = sorted_out(scenario, false, true);
  if (sorted.size() > kMostClasses) sorted = sorted_out(scenario, false, false);
  std::vector<SenderClass> classes(std::min(sorted.size(), kMostClasses));
  double nodes = 0, pairs = 0;
  for (std::size_t i = 0; i < sorted.size(); ++i) {
    for (const std::size_t sender : sorted[i]) {
      const double weight = weight_of(scenario, scenario.push.from[sender]);
      classes[i % classes.size()].senders.push_back(sender);
      classes[i % classes.size()].share_of_nodes += weight;
      nodes += weight;
      pairs += weight * static_cast<double>(scenario.push.monitors_of(sender).size());
    }
  }
  for (SenderClass& one : classes) {
    one.share_of_nodes /= nodes;
    one.pairs_of_each = pairs / nodes;
    if (has_mixed_kinds && has_strata(scenario)) one.senders = by_weight(scenario, one.senders);
  }
  return classes;
}

}  // namespace flatline::rare
