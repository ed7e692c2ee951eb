#pragma once
// Monitors that stand for watched nodes. Where nodes watch each other, a few monitors can stand for
// the watchers of each node in turn: those of a node are the nodes that follow it in a ring.

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "flatline/base/ids.hpp"

namespace flatline::world {

class StandIns {
 public:
  StandIns(std::vector<NodeId> watched, std::vector<NodeId> monitors)
      : watched_(std::move(watched)), monitors_(std::move(monitors)) {
    std::ranges::sort(watched_);
    std::erase_if(monitors_, [&](NodeId node) { return place_in(watched_, node).has_value(); });
    std::ranges::sort(monitors_);
  }

  /// The watched node that `monitor` stands for while it watches `node`, if there is one.
  [[nodiscard]] std::optional<NodeId> peer(NodeId node, NodeId monitor) const {
    const auto own = place_in(watched_, node), step = place_in(monitors_, monitor);
    if (!own || !step || watched_.size() < 2) return std::nullopt;
    return watched_[(*own + 1 + *step % (watched_.size() - 1)) % watched_.size()];
  }

  /// A message from `from` to `to` is cut off if one of these ways is. A peer is cut off from the
  /// pair's node if it is cut off from that node itself, or from the monitors.
  [[nodiscard]] std::vector<std::pair<NodeId, NodeId>> ways(NodeId from, NodeId to) const {
    if (const auto other = peer(from, to)) return {{from, to}, {from, *other}, {to, *other}};
    if (const auto other = peer(to, from)) return {{from, to}, {*other, to}, {*other, from}};
    return {{from, to}};
  }

 private:
  static std::optional<std::size_t> place_in(const std::vector<NodeId>& nodes, NodeId node) {
    const auto found = std::ranges::lower_bound(nodes, node);
    if (found == nodes.end() || *found != node) return std::nullopt;
    return found - nodes.begin();
  }

  std::vector<NodeId> watched_, monitors_;
};

}  // namespace flatline::world
