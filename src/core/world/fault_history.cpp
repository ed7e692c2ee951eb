// Lists when each fault strikes in one replication, for `flatline timeline`.
#include "world/fault_history.hpp"

#include <algorithm>

#include "world/clock.hpp"
#include "world/process.hpp"
#include "world/stand_ins.hpp"

namespace flatline::world {
namespace {

auto walk_along(Timeline timeline) {
  return [timeline = std::move(timeline)]() mutable { return timeline.next(); };
}

}  // namespace

const Occurrence* FaultTrack::latest(SimInstant time) const {
  const auto after = std::partition_point(occurrences.begin(), occurrences.end(),
                                          [&](const Occurrence& one) { return one.start <= time; });
  return after == occurrences.begin() ? nullptr : &*std::prev(after);
}

std::vector<NodeId> FaultTrack::struck() const {
  return node ? std::vector{*node} : sides->a;
}

FaultHistory::FaultHistory(const Model& model, const random::StreamFactory& streams,
                           const Truth& truth, SimInstant from, SimInstant to, std::size_t most)
    : stand_ins_(model.stand_ins.get()),
      from_(from),
      to_(to),
      room_(most),
      of_node_(model.cluster.size()) {
  for (std::uint32_t node = 0; node < model.cluster.size(); ++node) add_node(truth, {node});
  add_links(model.faults, model.cluster, streams, truth.begin());
  for (const auto& fault : list_of(model.faults)) {
    if (fault.at) mark_scripted(fault);
  }
}

template <typename Next>
void FaultHistory::add(FaultTrack track, Next next) {
  for (auto one = next(); one && one->start < to_ && room_ > 0; one = next()) {
    if (one->start < from_) {
      track.occurrences.clear();
    } else {
      --room_;
    }
    track.occurrences.push_back({one->start, one->end});
  }
  if (track.occurrences.empty()) return;
  const auto number = static_cast<std::uint32_t>(tracks_.size());
  for (const NodeId node : track.struck()) of_node_[node.value].push_back(number);
  if (!track.node) {
    for (const NodeId node : track.sides->b) of_node_[node.value].push_back(number);
  }
  sides_of_track_.push_back(track.sides != nullptr ? sides_.size() - 1 : 0);
  tracks_.push_back(std::move(track));
}

void FaultHistory::add_node(const Truth& truth, NodeId node) {
  add({FaultKind::crash, node, nullptr, {}}, walk_along(truth.crashes(node)));
  add({FaultKind::stall, node, nullptr, {}}, walk_along(truth.stalls(node)));
  add({FaultKind::overload, node, nullptr, {}}, walk_along(truth.overloads(node)));
  add({FaultKind::gray_failure, node, nullptr, {}}, walk_along(truth.gray_failures(node)));
  Clock clock = truth.clock(node);
  SimInstant last = truth.begin();
  add({FaultKind::clock_step, node, nullptr, {}}, [&]() -> std::optional<Interval> {
    const std::optional<SimInstant> step = clock.step_in(last, to_);
    if (!step) return std::nullopt;
    last = *step;
    return Interval{last, last};
  });
}

// Truth merges these faults for each pair. Here each stays apart, with the same random streams.
void FaultHistory::add_links(const Faults& faults, const Cluster& cluster,
                             const random::StreamFactory& streams, SimInstant begin) {
  const auto add_fault = [&](FaultKind kind, const PartitionSides& sides, const Process& process,
                             const std::string& stream, bool strikes_each = false) {
    std::vector<std::uint8_t>& side = sides_.emplace_back(cluster.size());
    for (const NodeId node : sides.a) side[node.value] |= 1U;
    for (const NodeId node : sides.b) side[node.value] |= 2U;
    const auto drawn_from = [&](const std::string& name) {
      return walk_along(Timeline({source_of(process, {streams, begin}, name)}));
    };
    if (!strikes_each) return add({kind, std::nullopt, &sides, {}}, drawn_from(stream));
    for (const NodeId node : sides.a)
      add({kind, node, &sides, {}}, drawn_from(stream + "/" + cluster.name(node)));
  };
  for (const ScheduledPartition& one : faults.scheduled_partitions)
    add_fault(FaultKind::partition, one.sides,
              scheduled_process(one.at, one.repeat, lengths_of(one)),
              one.random_length ? stream_of_lengths(one) : "");
  for (const RandomPartitions& one : faults.random_partitions)
    add_fault(FaultKind::partition, one.sides,
              random_process(one.mean_time_between, one.variation, one.length), one.stream,
              one.each);
  for (const HoldUp& one : faults.hold_ups)
    add_fault(FaultKind::hold_up, one.sides, process_of(one.strikes, one.strikes.length),
              one.stream);
  for (const RouteChange& one : faults.route_changes)
    add_fault(FaultKind::route_change, one.sides, process_of(one.strikes, one.strikes.length),
              one.stream);
}

// The occurrence may have begun earlier, because faults of one kind merge on a node.
void FaultHistory::mark_scripted(const FaultIn<const Faults>& fault) {
  std::vector<NodeId> nodes;
  if (fault.node != nullptr) nodes = {*fault.node};
  if (fault.together != nullptr) nodes = *fault.together;
  if (fault.sides != nullptr) nodes = {fault.sides->a.front()};
  if (fault.target != nullptr) {
    nodes = fault.target->nodes;
    for (const Place& place : fault.target->places)
      nodes.insert(nodes.end(), place.nodes.begin(), place.nodes.end());
  }
  const SimInstant at{fault.at->ns};
  for (const NodeId node : nodes) {
    for (const std::uint32_t number : tracks_of(node)) {
      FaultTrack& track = tracks_[number];
      const Occurrence* const found = track.latest(at);
      if (track.kind == fault.kind && track.sides == fault.sides && found != nullptr &&
          at <= found->end)
        track.occurrences[static_cast<std::size_t>(found - track.occurrences.data())].is_scripted =
            true;
    }
  }
}

bool FaultHistory::separates(std::uint32_t track, NodeId one, NodeId other) const {
  if (tracks_[track].sides == nullptr) return false;
  const std::vector<std::uint8_t>& side = sides_[sides_of_track_[track]];
  const auto faces = [&](NodeId a, NodeId b) {
    return (side[a.value] & 1U) != 0 && (side[b.value] & 2U) != 0 &&
           tracks_[track].node.value_or(a) == a;
  };
  const auto is_cut = [&](const auto& way) {
    return faces(way.first, way.second) || faces(way.second, way.first);
  };
  return stand_ins_ != nullptr ? std::ranges::any_of(stand_ins_->ways(one, other), is_cut)
                               : is_cut(std::pair(one, other));
}

}  // namespace flatline::world
