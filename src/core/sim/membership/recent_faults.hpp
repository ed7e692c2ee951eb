#pragma once
// Which faults have recently struck the members of a team. Each timeline is walked once in a run,
// however many mistakes ask for it.

#include <cstddef>
#include <map>
#include <utility>
#include <vector>

#include "flatline/world/network.hpp"
#include "flatline/world/timeline.hpp"

namespace flatline::sim {

class RecentFaults {
 public:
  /// REQUIRES: both outlive this.
  RecentFaults(const world::Model& model, const world::Truth& truth)
      : model_(&model), truth_(&truth) {}

  /// Later queries are about the time [from, to]. REQUIRES: no later query is about a time before
  /// `earliest`.
  void look_at(SimInstant from, SimInstant to, SimInstant earliest) {
    from_ = from;
    to_ = to;
    earliest_ = earliest;
  }

  bool cut(NodeId from, NodeId to) { return strikes(way(from, to).partitions); }
  bool held_up(NodeId from, NodeId to) { return strikes(way(from, to).hold_ups); }
  bool host_stalled(NodeId node) { return strikes(host_stalls_, node, &world::Truth::host_stalls); }
  bool overloaded(NodeId node) {
    return !model_->faults.overloads.empty() && strikes(overloads_, node, &world::Truth::overloads);
  }

 private:
  struct Way {
    world::TimelineView partitions, hold_ups;
  };
  using OfNodes = std::map<NodeId, world::TimelineView>;

  // A node that is cut off at times of its own is a kind by itself.
  void sort_nodes() {
    kind_of_ = world::kinds_of_nodes(*model_);
    for (const world::RandomPartitions& fault : model_->faults.random_partitions) {
      if (!fault.each) continue;
      for (const NodeId node : fault.sides.a) kind_of_[node.value] = kind_of_.size() + node.value;
    }
  }
  Way& way(NodeId from, NodeId to) {
    if (kind_of_.empty()) sort_nodes();
    const auto [at, is_new] = ways_.try_emplace({kind_of_[from.value], kind_of_[to.value]});
    if (is_new) {
      at->second = {world::TimelineView(truth_->partitions(from, to)),
                    world::TimelineView(truth_->hold_ups(from, to))};
    }
    return at->second;
  }
  bool strikes(OfNodes& views, NodeId node, world::Timeline (world::Truth::*make)(NodeId) const) {
    const auto [at, is_new] = views.try_emplace(node);
    if (is_new) at->second = world::TimelineView((truth_->*make)(node));
    return strikes(at->second);
  }
  bool strikes(world::TimelineView& view) const {
    view.forget_before(earliest_);
    return !view.free_of(from_, to_);
  }

  const world::Model* model_;
  const world::Truth* truth_;
  SimInstant from_{}, to_{}, earliest_{};
  std::vector<std::size_t> kind_of_;                         // by NodeId; filled at the first query
  std::map<std::pair<std::size_t, std::size_t>, Way> ways_;  // by the kinds of both ends
  OfNodes host_stalls_, overloads_;
};

}  // namespace flatline::sim
