#include "rare/senders.hpp"

#include <algorithm>
#include <cstdint>
#include <map>

#include "flatline/rare/node_kinds.hpp"
#include "flatline/world/fault_list.hpp"
#include "scenario/node_sample.hpp"
#include "scenario/pair_traits.hpp"

namespace flatline::rare {
namespace {

using Marks = std::vector<std::int64_t>;

// For each node, the numbers of the node lists (of faults, links and clocks) that contain it,
// and its zone.
std::vector<Marks> marks_of(const world::Model& model) {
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
  for (std::size_t i = 0; model.zones && i < marks.size(); ++i)
    marks[i].push_back(-2 - model.zones->zone_of[i]);
  return marks;
}

// For each fault that strikes places, the number of each node's place; 0 for a node in none.
std::vector<std::vector<std::size_t>> places_struck(const world::Model& model) {
  std::vector<std::vector<std::size_t>> out;
  for (const auto& fault : list_of(model.faults)) {
    if (fault.target == nullptr || fault.target->places.empty()) continue;
    std::vector<std::size_t>& place_of = out.emplace_back(model.cluster.size());
    for (std::size_t p = 0; p < fault.target->places.size(); ++p) {
      for (const NodeId node : fault.target->places[p].nodes) place_of[node.value] = p + 1;
    }
  }
  return out;
}

// Groups the senders by their marks, by those of their monitors, and by who shares a place.
std::vector<std::vector<std::size_t>> partition_senders(const scenario::Scenario& scenario) {
  using Role = std::vector<std::size_t>;
  std::map<Marks, std::size_t> kinds;
  std::vector<std::size_t> kind_of;
  for (Marks& marks : marks_of(scenario.world))
    kind_of.push_back(kinds.emplace(std::move(marks), kinds.size()).first->second);
  const std::vector<std::vector<std::size_t>> places = places_struck(scenario.world);
  const protocol::PushSettings& push = scenario.push;
  std::map<std::vector<Role>, std::vector<std::size_t>> classes;
  for (std::size_t s = 0; s < push.from.size(); ++s) {
    const std::vector<NodeId> monitors = push.monitors_of(s);
    if (monitors.empty()) continue;
    std::vector<Role> key;
    key.reserve(monitors.size() + 1);
    for (const NodeId monitor : monitors) key.push_back({kind_of[monitor.value]});
    for (const std::vector<std::size_t>& place_of : places) {
      std::map<std::size_t, std::size_t> monitors_in;
      for (const NodeId monitor : monitors) ++monitors_in[place_of[monitor.value]];
      for (std::size_t m = 0; m < monitors.size(); ++m) {
        const std::size_t place = place_of[monitors[m].value];
        key[m].push_back(place == place_of[push.from[s].value] ? 0 : monitors_in[place]);
      }
    }
    std::sort(key.begin(), key.end());
    key.push_back({kind_of[push.from[s].value]});
    classes[key].push_back(s);
  }
  std::vector<std::vector<std::size_t>> out;
  out.reserve(classes.size());
  for (auto& [key, senders] : classes) out.push_back(std::move(senders));
  return out;
}

}  // namespace

// Nodes in the same entries are alike, so one of them stands for all when values are compared.
std::vector<std::vector<NodeId>> kinds_of_watched(const scenario::Scenario& scenario) {
  using Watched = protocol::TeamSettings::Watched;
  const Watched whom = scenario.team ? scenario.team->whom() : Watched::each_other;
  if (whom != Watched::each_other && whom != Watched::some) return {};
  const scenario::PairTraits traits(scenario.world);
  std::map<std::map<scenario::PairTraits::Traits, std::size_t>, std::size_t> kinds;
  std::vector<std::vector<NodeId>> out;
  const auto add = [&](const std::vector<NodeId>& alike, const std::vector<NodeId>& monitors) {
    std::map<scenario::PairTraits::Traits, std::size_t> pairs;
    for (const NodeId monitor : monitors) {
      if (monitor != alike.front()) ++pairs[traits.of(alike.front(), monitor)];
    }
    const std::size_t kind = kinds.emplace(std::move(pairs), kinds.size()).first->second;
    out.resize(kinds.size());
    out[kind].insert(out[kind].end(), alike.begin(), alike.end());
  };
  if (!scenario.team) {
    for (const std::vector<std::size_t>& senders : partition_senders(scenario)) {
      std::vector<NodeId> alike;
      alike.reserve(senders.size());
      for (const std::size_t sender : senders) alike.push_back(scenario.push.from[sender]);
      add(alike, scenario.push.monitors_of(senders.front()));
    }
    return out;
  }
  const std::vector<Marks> marks = marks_of(scenario.world);
  std::map<Marks, std::vector<NodeId>> by_entries;
  for (const NodeId node : whom == Watched::some ? scenario.team->watched : scenario.push.from)
    by_entries[marks[node.value]].push_back(node);
  for (const auto& [key, alike] : by_entries) add(alike, scenario.team->members);
  return out;
}

std::vector<SenderClass> classes_of(const scenario::Scenario& scenario) {
  std::vector<SenderClass> classes;
  double nodes = 0, pairs = 0;
  for (const std::vector<std::size_t>& senders : partition_senders(scenario)) {
    SenderClass& one = classes.emplace_back(SenderClass{senders.front()});
    for (const std::size_t sender : senders)
      one.share_of_nodes += weight_of(scenario, scenario.push.from[sender]);
    one.share_of_pairs =
        one.share_of_nodes * static_cast<double>(scenario.push.monitors_of(one.sender).size());
    nodes += one.share_of_nodes;
    pairs += one.share_of_pairs;
  }
  for (SenderClass& one : classes) {
    one.share_of_nodes /= nodes;
    one.share_of_pairs /= pairs;
  }
  return classes;
}

}  // namespace flatline::rare
