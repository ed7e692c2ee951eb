#pragma once
// Which faults strike a node or a pair, without a search among the nodes of each: worlds have many.

#include <algorithm>
#include <compare>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "flatline/world/faults.hpp"

namespace flatline::world {

class Roster {
 public:
  struct Line {
    std::uint32_t node = 0, fault = 0;
    std::uint32_t place = 0;  ///< Struck by itself: 0. With the k-th place of the target: k.
    auto operator<=>(const Line&) const = default;
  };

  /// Fault number `fault` strikes these nodes. Then settle().
  void add(std::size_t fault, const std::vector<NodeId>& nodes, std::size_t place = 0) {
    for (const NodeId node : nodes) {
      lines_.push_back(
          {node.value, static_cast<std::uint32_t>(fault), static_cast<std::uint32_t>(place)});
    }
  }
  void add(std::size_t fault, const FaultTarget& target) {
    add(fault, target.nodes);
    for (std::size_t i = 0; i < target.places.size(); ++i)
      add(fault, target.places[i].nodes, i + 1);
  }
  void settle() {
    std::sort(lines_.begin(), lines_.end());
    lines_.erase(std::unique(lines_.begin(), lines_.end()), lines_.end());
  }

  /// In the order of the faults, by itself before its places.
  [[nodiscard]] std::span<const Line> of(NodeId node) const {
    const auto [first, last] =
        std::equal_range(lines_.begin(), lines_.end(), Line{node.value},
                         [](const Line& a, const Line& b) { return a.node < b.node; });
    return {std::to_address(first), std::to_address(last)};
  }

 private:
  std::vector<Line> lines_;
};

/// The two sides of a partition, a changed route and the like.
class Cut {
 public:
  explicit Cut(const PartitionSides& sides)
      : a_(members(sides.a)), b_(members(sides.b)), direction_(sides.direction) {}

  [[nodiscard]] bool lies_between(NodeId from, NodeId to) const {
    return leaves_a(from, to) || enters_a(from, to);
  }
  /// Both can hold where each node of side a is cut off from all others.
  [[nodiscard]] bool leaves_a(NodeId from, NodeId to) const {
    return has(a_, from) && has(b_, to) && direction_ != Direction::b_to_a;
  }
  [[nodiscard]] bool enters_a(NodeId from, NodeId to) const {
    return has(b_, from) && has(a_, to) && direction_ != Direction::a_to_b;
  }

 private:
  using Members = std::vector<NodeId>;  // ascending: thousands of cuts may name few nodes each
  static Members members(Members nodes) {
    std::sort(nodes.begin(), nodes.end());
    return nodes;
  }
  static bool has(const Members& members, NodeId node) {
    return std::binary_search(members.begin(), members.end(), node);
  }

  Members a_, b_;
  Direction direction_;
};

}  // namespace flatline::world
