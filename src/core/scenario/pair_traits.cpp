// Gives pairs of a node and its monitor the same key if their faults, links and clocks are equal.
// One pair can then be simulated for all pairs with its key.
#include "scenario/pair_traits.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "scenario/resolve.hpp"
#include "scenario/shapes_scenario.hpp"
#include "world/fault_list.hpp"

namespace flatline::scenario {
namespace {

// Removes the keys that say whom an entry concerns.
Node without_nodes(Node object) {
  constexpr std::array<std::string_view, 10> kWhom{
      "node", "nodes", "places", "a", "b", "each", "from", "to", "direction", "both_ways"};
  std::erase_if(object.members,
                [&](const Member& key) { return std::ranges::count(kWhom, key.name) > 0; });
  return object;
}

}  // namespace

PairTraits::PairTraits(const world::Model& model) : model_(model), nodes_(model.cluster.size()) {
  add_faults();
  add_links();
  for (const world::ClockRule& rule : model.clocks) {
    for (const auto& [key, value] : values_of(node_of({&model.cluster}, {}, rule))) {
      for (const NodeId node : rule.nodes) nodes_[node.value].clock[key] = value;
    }
  }
}

std::size_t PairTraits::number_of(const std::string& text) {
  return numbers_.emplace(text, numbers_.size()).first->second;
}

PairTraits::Values PairTraits::values_of(const Node& object) {
  const Node keys = without_nodes(object);
  Values out;
  for (const Member& key : keys.members)
    out[number_of(key.name)] = number_of(key.name + json_of(key.value));
  return out;
}

void PairTraits::add_way(const world::PartitionSides& sides, const Values& link,
                         std::optional<std::size_t> fault) {
  const auto add_one = [&](const std::vector<NodeId>& senders, std::vector<NodeId> receivers) {
    for (const NodeId node : senders) nodes_[node.value].ways.push_back(ways_.size());
    std::sort(receivers.begin(), receivers.end());
    ways_.push_back({std::move(receivers), link, fault});
  };
  if (sides.direction != world::Direction::b_to_a) add_one(sides.a, sides.b);
  if (sides.direction != world::Direction::a_to_b) add_one(sides.b, sides.a);
}

void PairTraits::add_faults() {
  const Node written = faults_node(model_);  // in the order of list_of()
  auto entry = written.members.begin();
  for (const auto& fault : list_of(model_.faults)) {
    const Member& kind = (entry++)->value.members.front();
    const std::size_t value = number_of(kind.name + json_of(without_nodes(kind.value)));
    const auto strike = [&](const std::vector<NodeId>& nodes, bool at_once) {
      for (const NodeId node : nodes) nodes_[node.value].faults.push_back(value);
      // It matters whether a monitor is struck together with its node.
      if (at_once) add_way({nodes, nodes, world::Direction::a_to_b}, {}, value);
    };
    if (fault.sides != nullptr) add_way(*fault.sides, {}, value);
    if (fault.together != nullptr) strike(*fault.together, false);
    if (fault.target == nullptr) continue;
    strike(fault.target->nodes, false);
    for (const world::Place& place : fault.target->places) strike(place.nodes, true);
  }
  // A rolling restart reaches each node at another time, and treats all alike.
  for (const world::ScheduledCrash& crash : model_.faults.scheduled_crashes) {
    if (crash.repeat.every.ns == 0) continue;
    std::string text = "crash";
    for (const Duration time :
         {crash.repeat.every, crash.recover_after.value_or(Duration{}), crash.slow_start})
      text += " " + std::to_string(time.ns);
    nodes_[crash.node.value].faults.push_back(number_of(text));
  }
  for (OfNode& node : nodes_) std::ranges::sort(node.faults);
}

void PairTraits::add_links() {
  // The name of a shared queue changes nothing, but the number of links in it does.
  std::map<std::string, std::size_t> links_in;
  for (const world::LinkRule& rule : model_.links) {
    if (rule.queue)
      links_in[rule.queue->shared] += rule.from.size() * rule.to.size() * (rule.both_ways ? 2 : 1);
  }
  const auto values = [&](world::LinkRule rule) {
    if (rule.queue && !rule.queue->shared.empty())
      rule.queue->shared = std::to_string(links_in[rule.queue->shared]);
    if (rule.loss && rule.loss->bursts) rule.loss->bursts->shared.clear();
    return values_of(object_of({}, kLink, rule));
  };
  default_link_ = values(model_.default_link);
  for (const world::LinkRule& rule : model_.links) {
    const auto direction = rule.both_ways ? world::Direction::both : world::Direction::a_to_b;
    add_way({rule.from, rule.to, direction}, values(rule), std::nullopt);
  }
}

void PairTraits::add_direction(NodeId from, NodeId to, Traits& out) const {
  const OfNode& sender = nodes_[from.value];
  Values settings = default_link_;
  settings.insert(sender.clock.begin(), sender.clock.end());
  std::vector<std::size_t> values;
  for (const std::size_t index : sender.ways) {
    const Way& way = ways_[index];
    if (!std::binary_search(way.receivers.begin(), way.receivers.end(), to)) continue;
    if (way.fault) values.push_back(*way.fault);
    for (const auto& [key, value] : way.link) settings[key] = value;
  }
  for (const auto& [key, value] : settings) values.push_back(value);
  std::ranges::sort(values);
  out.push_back(std::move(values));
  out.push_back(sender.faults);
  if (!model_.zones) return;
  const world::Zones& zones = *model_.zones;
  const auto a = zones.zone_of[from.value], b = zones.zone_of[to.value];
  if (a < 0 || b < 0) return;
  const Duration way =
      zones.one_way[static_cast<std::size_t>(a) * zones.count + static_cast<std::size_t>(b)];
  out.push_back({static_cast<std::size_t>(way.ns)});
}

PairTraits::Traits PairTraits::of(NodeId node, NodeId monitor) const {
  Traits out;
  add_direction(node, monitor, out);
  add_direction(monitor, node, out);
  return out;
}

}  // namespace flatline::scenario
