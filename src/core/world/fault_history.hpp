// The faults that strike in one replication, listed one by one for a view of the run. The engines
// do not read this list. They walk the same timelines lazily, pair by pair.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "flatline/world/timeline.hpp"
#include "world/fault_list.hpp"

namespace flatline::world {

struct Occurrence {
  SimInstant start{}, end{};  ///< The end is never() if the fault lasts.
  bool is_scripted = false;   ///< The scenario names this time with "at". Repetitions are not.
};

/// The occurrences of one kind on one node, or those of one fault between two sides.
struct FaultTrack {
  FaultKind kind = FaultKind::crash;
  /// The node that is struck. With `sides`, the one node of side a that `each` cuts off.
  std::optional<NodeId> node;
  const PartitionSides* sides = nullptr;
  std::vector<Occurrence> occurrences;  ///< Disjoint, and in the order of time.

  /// The last occurrence that begins at `time` or before; null if there is none.
  [[nodiscard]] const Occurrence* latest(SimInstant time) const;
  /// The nodes that are struck, or those of side a.
  [[nodiscard]] std::vector<NodeId> struck() const;
};

class FaultHistory {
 public:
  /// Lists what begins in [from, to), and of each track the last occurrence before that. It stops
  /// after `most` occurrences. REQUIRES: `truth` is that of `model` and `streams`, and `model`
  /// outlives this.
  FaultHistory(const Model& model, const random::StreamFactory& streams, const Truth& truth,
               SimInstant from, SimInstant to, std::size_t most);

  [[nodiscard]] bool is_complete() const { return room_ > 0; }
  [[nodiscard]] const std::vector<FaultTrack>& tracks() const { return tracks_; }
  /// The numbers of the tracks that strike the node, or that have it on one of their sides. A
  /// partition with `each` counts only for the node that it cuts off.
  [[nodiscard]] std::span<const std::uint32_t> tracks_of(NodeId node) const {
    return of_node_[node.value];
  }
  /// Whether the two nodes, or those that they stand for, are on different sides of the fault.
  [[nodiscard]] bool separates(std::uint32_t track, NodeId one, NodeId other) const;

 private:
  template <typename Next>
  void add(FaultTrack track, Next next);
  void add_node(const Truth& truth, NodeId node);
  void add_links(const Faults& faults, const Cluster& cluster, const random::StreamFactory& streams,
                 SimInstant begin);
  void mark_scripted(const FaultIn<const Faults>& fault);

  const StandIns* stand_ins_;
  SimInstant from_, to_;
  std::size_t room_;
  std::vector<FaultTrack> tracks_;
  std::vector<std::vector<std::uint32_t>> of_node_;
  // For each fault between two sides: by node, 1 on side a and 2 on side b.
  std::vector<std::vector<std::uint8_t>> sides_;
  std::vector<std::size_t> sides_of_track_;
};

}  // namespace flatline::world
