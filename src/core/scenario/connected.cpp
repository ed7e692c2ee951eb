// Tells whether all pings go over TCP. Nodes that the same link rules name are checked as one.
#include "scenario/connected.hpp"

#include <map>
#include <utility>
#include <vector>

namespace flatline::scenario {
namespace {

// For each rule that names a transport: whether a node is among its senders, and its receivers.
using Sides = std::vector<std::pair<bool, bool>>;

// The nodes by their sides, so that a fleet costs as much as one of its nodes. A kind keeps two of
// its nodes, because a node does not watch itself.
std::map<Sides, std::vector<NodeId>> kinds_among(const std::vector<NodeId>& nodes,
                                                 const std::vector<const world::LinkRule*>& rules,
                                                 std::uint32_t cluster_size) {
  std::vector<Sides> sides(cluster_size, Sides(rules.size()));
  for (std::size_t r = 0; r < rules.size(); ++r) {
    for (const NodeId node : rules[r]->from) sides[node.value][r].first = true;
    for (const NodeId node : rules[r]->to) sides[node.value][r].second = true;
  }
  std::map<Sides, std::vector<NodeId>> kinds;
  for (const NodeId node : nodes) {
    std::vector<NodeId>& kind = kinds[sides[node.value]];
    if (kind.size() < 2) kind.push_back(node);
  }
  return kinds;
}

}  // namespace

bool is_connected(const protocol::PullSettings& pull, const world::Model& model) {
  std::vector<const world::LinkRule*> rules;
  for (const world::LinkRule& rule : model.links) {
    if (rule.transport) rules.push_back(&rule);
  }
  const bool by_default = model.default_link.transport == world::Transport::tcp;
  if (rules.empty()) return by_default;
  const auto is_tcp = [&](const Sides& from, const Sides& to) {
    for (std::size_t r = rules.size(); r-- > 0;) {
      if ((from[r].first && to[r].second) || (rules[r]->both_ways && to[r].first && from[r].second))
        return rules[r]->transport == world::Transport::tcp;
    }
    return by_default;
  };
  const auto watched = kinds_among(pull.to, rules, model.cluster.size());
  for (const auto& [monitor, monitors] : kinds_among(pull.from, rules, model.cluster.size())) {
    for (const auto& [node, nodes] : watched) {
      if (nodes.size() == 1 && nodes == monitors) continue;
      if (!is_tcp(monitor, node) || !is_tcp(node, monitor)) return false;
    }
  }
  return true;
}

}  // namespace flatline::scenario
