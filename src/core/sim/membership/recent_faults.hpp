#pragma once
// Which faults have recently struck the members of a team, or still have an effect. Each timeline
// is walked once in a run, however many mistakes ask for it.

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "flatline/world/extra_delay.hpp"
#include "flatline/world/timeline.hpp"
#include "world/link_rules.hpp"
#include "world/network.hpp"

namespace flatline::sim {

class RecentFaults {
 public:
  /// REQUIRES: both outlive this.
  RecentFaults(const world::Model& model, const world::Truth& truth)
      : model_(&model), truth_(&truth) {}

  /// Later queries are about the time [from, to]. REQUIRES: `to` never goes back.
  void look_at(SimInstant from, SimInstant to) {
    from_ = from;
    to_ = to;
  }

  bool cut(NodeId from, NodeId to) { return strikes(way(from, to).partitions); }
  bool held_up(NodeId from, NodeId to) { return strikes(way(from, to).hold_ups); }
  bool rerouted(NodeId from, NodeId to) {
    return std::ranges::any_of(way(from, to).shifts,
                               [&](world::RouteShift& shift) { return shift.at(to_).ns > 0; });
  }
  bool host_stalled(NodeId node) {
    const auto [at, is_new] = host_stalls_.try_emplace(node);
    if (is_new) at->second = Trail(truth_->host_stalls(node));
    return strikes(at->second);
  }
  bool overloaded(NodeId node) {
    if (model_->faults.overloads.empty()) return false;
    const auto [at, is_new] = overloads_.try_emplace(node);
    if (is_new) at->second = Trail(truth_->overloads(node), drains_in(node));
    return strikes(at->second);
  }
  /// The longest effect up to `end` of a fault on a link or of an overload that was asked for.
  Duration longest_until(SimInstant end) {
    look_at(end, end);
    for (auto& [kinds, one] : ways_) {
      strikes(one.partitions);
      strikes(one.hold_ups);
    }
    for (auto& [node, trail] : overloads_) strikes(trail);
    return longest_;
  }

 private:
  // A timeline whose faults are felt for `lingers` times their length after their end.
  struct Trail {
    Trail() = default;
    explicit Trail(world::Timeline faults, double times = 0, Duration at_most = kLongestTime)
        : timeline(std::move(faults)), next(timeline.next()), lingers(times), most(at_most) {}

    world::Timeline timeline;
    std::optional<world::Interval> next;
    double lingers = 0;
    Duration most{};
    SimInstant since{}, until = SimInstant::before_all();  // of the latest effect
  };
  struct Way {
    Trail partitions, hold_ups;
    std::vector<world::RouteShift> shifts;
  };

  [[nodiscard]] double drains_in(NodeId node) const {
    double most = 0;
    for (const world::Overload& fault : model_->faults.overloads) {
      const auto has_node = [&](const world::Place& place) {
        return std::ranges::contains(place.nodes, node);
      };
      if (std::ranges::contains(fault.target.nodes, node) ||
          std::ranges::any_of(fault.target.places, has_node))
        most = std::max(most, fault.growth / fault.drain);
    }
    return most;
  }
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
      // After a partition, TCP backs off for up to as long again.
      at->second = {Trail(truth_->partitions(from, to), 1, world::longest_backoff(*model_)),
                    Trail(truth_->hold_ups(from, to)), truth_->route_shifts(from, to)};
    }
    return at->second;
  }
  bool strikes(Trail& trail) {
    for (; trail.next && trail.next->start <= to_; trail.next = trail.timeline.next()) {
      const Duration length = trail.next->end - trail.next->start;
      const double after = std::min(static_cast<double>(length.ns) * trail.lingers,
                                    static_cast<double>(trail.most.ns));
      if (trail.until < trail.next->start) trail.since = trail.until = trail.next->start;
      trail.until = std::min(trail.until, SimInstant{} + kLongestTime) +
                    std::min(length + Duration{static_cast<std::int64_t>(after)}, kLongestTime);
      longest_ = std::max(longest_, trail.until - trail.since);
    }
    return trail.until >= from_;
  }

  const world::Model* model_;
  const world::Truth* truth_;
  SimInstant from_{}, to_{};
  Duration longest_{};
  std::vector<std::size_t> kind_of_;                         // by NodeId; filled at the first query
  std::map<std::pair<std::size_t, std::size_t>, Way> ways_;  // by the kinds of both ends
  std::map<NodeId, Trail> host_stalls_, overloads_;
};

}  // namespace flatline::sim
