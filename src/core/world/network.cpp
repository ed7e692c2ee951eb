#include "world/network.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "flatline/world/extra_delay.hpp"
#include "world/fault_list.hpp"
#include "world/pair_links.hpp"
#include "world/steering.hpp"

namespace flatline::world {
namespace {

// What becomes of a message on a path that remembers nothing. `loss_bits` and `delay_bits` draw
// what the steering has not decided.
Passage pass(const auto& path, SimInstant t, const std::optional<Transmission>& decided,
             const auto& loss_bits, const auto& delay_bits) {
  if (decided ? decided->is_lost : path.may_lose && path.loses(loss_bits()))
    return {Fate::lost, {}, {}};
  const bool has_delay = decided && decided->delay;
  return {Fate::delivered,
          path.arrival(t, has_delay ? decided->delay->time.ns : path.delay(delay_bits())),
          {}};
}

}  // namespace

Network::Network(const Model& model, const LinkTable& links, const Truth& truth, OpenLink open)
    : links_(&links),
      truth_(&truth),
      open_(std::move(open)),
      kind_of_(kinds_of_nodes(model)),
      pairs_(std::make_unique<PairLinks>(model.cluster, truth.streams(), truth.begin())) {
  for (const std::size_t kind : kind_of_) kinds_ = std::max(kinds_, kind + 1);
  paths_.resize(kinds_ * kinds_);
  // Nodes that are cut off by themselves cannot share a path, so each pair gets a link.
  const auto kinds_in = [&](const std::vector<NodeId>& side) {
    std::set<std::size_t> kinds;
    for (const NodeId node : side) kinds.insert(kind_of_[node.value]);
    return kinds;
  };
  for (const RandomPartitions& fault : model.faults.random_partitions) {
    if (!fault.each) continue;
    const std::set<std::size_t> others = kinds_in(fault.sides.b);
    for (const std::size_t a : kinds_in(fault.sides.a)) {
      for (const std::size_t b : others) {
        for (const std::size_t way : {a * kinds_ + b, b * kinds_ + a}) {
          paths_[way] = std::make_unique<Path>();
          paths_[way]->remembers = true;
        }
      }
    }
  }
}

Network::~Network() = default;
Network::Network(Network&& other) noexcept = default;
Network& Network::operator=(Network&& other) noexcept = default;

// A node's kind is the list of all sides that it is on.
std::vector<std::size_t> kinds_of_nodes(const Model& model) {
  std::vector<std::vector<std::uint32_t>> sides(model.cluster.size());
  std::uint32_t side = 0;
  const auto add = [&](const std::vector<NodeId>& nodes) {
    for (const NodeId node : nodes) sides[node.value].push_back(side);
    ++side;
  };
  for (const LinkRule& rule : model.links) {
    add(rule.from);
    add(rule.to);
  }
  for (const auto& fault : list_of(model.faults)) {
    if (fault.sides == nullptr) continue;
    add(fault.sides->a);
    add(fault.sides->b);
  }
  for (const auto& fault : model.faults.overloads) {
    add(fault.target.nodes);
    for (const Place& place : fault.target.places) add(place.nodes);
  }
  if (model.zones) {
    for (std::size_t i = 0; i < sides.size(); ++i)
      sides[i].push_back(side + static_cast<std::uint32_t>(model.zones->zone_of[i] + 1));
  }
  std::map<std::vector<std::uint32_t>, std::size_t> kinds;
  std::vector<std::size_t> kind_of(sides.size());
  for (std::size_t i = 0; i < sides.size(); ++i)
    kind_of[i] = kinds.emplace(std::move(sides[i]), kinds.size()).first->second;
  return kind_of;
}

std::unique_ptr<Network::Path> Network::make_path(NodeId from, NodeId to) const {
  auto path = std::make_unique<Path>();
  LinkLaw law = links_->law(from, to);
  const Steering* steering = truth_->steering();
  const bool is_steered = steering != nullptr && steering->steers_messages();
  const bool is_tcp = law.transport == Transport::tcp;
  path->remembers = (steering != nullptr && steering->needs_every_link()) ||
                    law.duplicate > 0 || (law.order == Order::fifo && !is_tcp) ||
                    law.correlation_time.ns > 0 || law.record || law.queue.bytes_per_second > 0 ||
                    !truth_->hold_ups(from, to).empty() ||
                    !truth_->route_shifts(from, to).empty() || !truth_->backlogs(from, to).empty();
  constexpr std::size_t kLargeTeam = 256;
  path->connects_late = is_tcp && !path->remembers && !law.bursts && !law.tcp.redial_after &&
                        kind_of_.size() > kLargeTeam;
  path->remembers = path->remembers || is_tcp;
  if (law.bursts) {
    law.loss = law.bursts->law.loss_good;
    if (!path->remembers && !is_steered) path->bursts = std::move(law.bursts);
    path->remembers = true;
  }
  if (!path->remembers && is_steered) path->remembers = path->is_only_steered = true;
  path->delay = std::move(law.delay);
  path->shift = law.shift;
  path->may_lose = law.loss > 0;
  path->always_loses = law.loss >= 1;
  if (!path->always_loses) path->threshold = random::threshold_for(law.loss);
  path->cuts = TimelineView(truth_->partitions(from, to));
  return path;
}

Passage Network::transmit_steered(SimInstant t, Path& path, const random::Stream& draws,
                                  std::uint64_t index, NodeId from, NodeId to) const {
  if (path.cuts.covers(t)) return {Fate::cut, {}, {}};
  return pass(
      path, t, truth_->steering()->transmit(from, to, t), [&] { return draws.bits(2 * index + 1); },
      [&] { return draws.bits(2 * index); });
}

Passage Network::transmit_by_link(SimInstant t, Path& path, std::uint64_t index, NodeId from,
                                  NodeId to, std::int64_t bytes) {
  const bool has_draws = path.bursts || path.connects_late;
  PairLinks::Pair& pair = pairs_->of(from, to, has_draws, path.bursts ? &*path.bursts : nullptr);
  const auto loss_bits = [&] { return pair.loss_draws.bits(index); };
  const auto delay_bits = [&] { return pair.delay_draws.bits(index); };
  if (t < pair.calm_until) {
    if (path.cuts.covers(t)) return {Fate::cut, {}, {}};
    return pass(path, t, std::nullopt, loss_bits, delay_bits);
  }
  if (path.connects_late && !pair.link && pair.first_arrival == SimInstant::before_all() &&
      !path.cuts.covers(t)) {
    Steering* const steering = truth_->steering();
    const std::optional<Transmission> decided =
        steering != nullptr && steering->steers_messages() ? steering->transmit(from, to, t)
                                                           : std::nullopt;
    const Passage first = pass(path, t, decided, loss_bits, delay_bits);
    if (first.fate == Fate::delivered) {
      pair.first_arrival = first.arrival;
      return first;
    }
    if (decided) steering->repeats_loss = true;
  }
  if (!pair.link) pair.link = std::make_unique<Link>(open_(from, to));
  if (path.bursts) {
    const Losing now = pair.link->losing(t);
    if (now.probability == static_cast<double>(path.threshold) * 0x1p-64 && !path.always_loses)
      pair.calm_until = now.until;
  }
  Passage passage = pair.link->transmit(t, index, bytes);
  if (passage.fate == Fate::delivered)
    passage.arrival = std::max(passage.arrival, pair.first_arrival);
  return passage;
}

}  // namespace flatline::world
