// Shrinks a scenario with many equal nodes to a few of them, so that trials are cheap.
#include "scenario/few_nodes.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <valarray>
#include <variant>
#include <vector>

#include "scenario/small_cluster.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"
#include "world/process.hpp"

namespace flatline::scenario {
namespace {

using NodeList = std::vector<NodeId>;

// All lists of nodes in the world's faults, link rules and clock rules. Empty if the world has
// zones, or a fault that names a place or a single node.
std::optional<std::vector<NodeList*>> node_lists_of(world::Model& model) {
  std::vector<NodeList*> out;
  if (model.zones) return std::nullopt;
  for (const auto& fault : list_of(model.faults)) {
    if (fault.node != nullptr || (fault.target != nullptr && !fault.target->places.empty()))
      return std::nullopt;
    if (fault.target != nullptr) out.push_back(&fault.target->nodes);
    if (fault.together != nullptr) out.push_back(fault.together);
    if (fault.sides != nullptr) out.insert(out.end(), {&fault.sides->a, &fault.sides->b});
  }
  for (world::LinkRule& link : model.links) {
    out.push_back(&link.from);
    out.push_back(&link.to);
  }
  for (world::ClockRule& clock : model.clocks) out.push_back(&clock.nodes);
  return out;
}

// Removes all but the first `most` of these nodes from the world's lists. Returns false, and
// changes nothing, if the world does not treat all of them alike.
bool keep_first_nodes(world::Model& model, const NodeList& all, std::size_t most) {
  const auto lists = node_lists_of(model);
  if (!lists) return false;
  std::valarray<bool> is_marked(model.cluster.size());
  const auto marked = [&](NodeId node) -> bool { return is_marked[node.value]; };
  for (const NodeId node : all) is_marked[node.value] = true;
  for (const NodeList* list : *lists) {
    const auto named = std::count_if(list->begin(), list->end(), marked);
    if (named != 0 && named != static_cast<std::ptrdiff_t>(all.size())) return false;
  }
  for (std::size_t i = 0; i < most; ++i) is_marked[all[i].value] = false;
  for (NodeList* list : *lists) std::erase_if(*list, marked);
  return true;
}

// Shortens each group to the nodes in these lists, which get their new numbers.
void keep_listed(world::Cluster& cluster, const std::vector<NodeList*>& lists) {
  std::vector<world::NodeGroup> groups = cluster.groups();
  std::uint32_t first = 0;
  for (world::NodeGroup& group : groups) {
    const std::uint32_t end = first + group.count;
    group.count = 1;
    for (const NodeList* list : lists) {
      for (const NodeId node : *list) {
        if (node.value >= first && node.value < end)
          group.count = std::max(group.count, node.value - first + 1);
      }
    }
    first += group.count;
    for (NodeList* list : lists) {
      for (NodeId& node : *list) node.value -= node.value >= end ? end - first : 0;
    }
  }
  cluster = world::Cluster(std::move(groups));
}

template <typename Settings>
void set_team(Scenario& scenario, Settings team) {
  scenario.push.from = scenario.push.to = team.members;
  scenario.team = std::make_shared<Settings>(team);
  scenario.watch = std::move(team);
}

// Reduces a memberlist cluster to a sample. A member is probed equally often in a small and in a
// large cluster. `out_of` keeps the full size for the formulas that depend on it.
void keep_sample(Scenario& scenario) {
  constexpr std::size_t kSample = 30;
  const auto* all = std::get_if<protocol::MemberlistSettings>(&scenario.watch);
  if (all == nullptr || all->members.size() <= 2 * kSample ||
      !keep_first_nodes(scenario.world, all->members, kSample))
    return;
  protocol::MemberlistSettings sample = *all;
  sample.out_of = static_cast<std::uint32_t>(sample.members.size());
  sample.members.resize(kSample);
  set_team(scenario, std::move(sample));
}

// Whether an eviction seldom waits for another, and no fault takes many nodes at once.
bool evicts_one_by_one(const Scenario& scenario, const protocol::ControllerSettings& team) {
  constexpr double kSeldom = 0.1, kOfWait = 0.05;
  if (!team.evict || team.evict->zone > 0 ||
      world::any_link_rule(scenario.world, world::shares_bursts))
    return false;
  double crashes = 0;  // in a second
  for (const world::RandomCrashes& fault : scenario.world.faults.random_crashes) {
    if (!fault.is_timing_only)
      crashes +=
          static_cast<double>(fault.target.nodes.size()) /
          world::random_process(fault.mean_time_between, fault.variation, fault.down).mean_gap_s;
  }
  const auto spares_controller = [&](const auto& fault) {
    return fault.sides != nullptr ||
           (fault.target != nullptr && !fault.strikes_any(team.controller));
  };
  const auto cuts_one = [&](const world::RandomPartitions& fault) {
    return fault.each && !std::ranges::contains(fault.sides.a, team.controller.front());
  };
  const world::Faults& faults = scenario.world.faults;
  const double turn_s = 1 / team.evict->rate;
  return std::ranges::all_of(list_of(faults), spares_controller) &&
         faults.scheduled_partitions.empty() &&
         std::ranges::all_of(faults.random_partitions, cuts_one) &&
         (crashes == 0 || (crashes * turn_s < kSeldom &&
                           turn_s < kOfWait * (team.grace + team.evict->toleration).seconds()));
}

template <typename Settings>
void keep_watched(Scenario& scenario, Settings team, NodeList Settings::* monitors,
                  std::size_t most) {
  if (team.watched.size() < 2 * most || scenario.push.from != team.members ||
      world::has_shared_queue(scenario.world) ||
      !keep_first_nodes(scenario.world, team.watched, most))
    return;
  team.watched.resize(most);
  if (scenario.world.cluster.places().empty()) {
    std::vector<NodeList*> lists = node_lists_of(scenario.world).value();
    lists.insert(lists.end(), {&team.watched, &(team.*monitors)});
    keep_listed(scenario.world.cluster, lists);
  }
  team.gather_members();
  set_team(scenario, std::move(team));
}

}  // namespace

Scenario with_few_watched(Scenario scenario) {
  // Enough that a few dead nodes are no large share, and that each server has several clients.
  constexpr std::size_t kNodes = 16, kOfServer = 8;
  if (const auto* sessions = std::get_if<protocol::SessionSettings>(&scenario.watch)) {
    keep_watched(scenario, *sessions, &protocol::SessionSettings::servers,
                 kOfServer * sessions->servers.size());
  } else if (const auto* team = std::get_if<protocol::ControllerSettings>(&scenario.watch)) {
    if (!evicts_one_by_one(scenario, *team)) return scenario;
    protocol::ControllerSettings sample = *team;
    if (std::cmp_greater(team->watched.size(), team->evict->large)) sample.evict->large = 0;
    keep_watched(scenario, std::move(sample), &protocol::ControllerSettings::controller, kNodes);
  }
  return scenario;
}

void drop_unused_nodes(Scenario& scenario) {
  const auto of_world = node_lists_of(scenario.world);
  if (!of_world || scenario.team || scenario.push.gossips || !scenario.push.hearers.empty() ||
      scenario.node_sample || !scenario.world.cluster.places().empty())
    return;
  std::vector<NodeList*> lists = *of_world;
  lists.insert(lists.end(), {&scenario.push.from, &scenario.push.to});
  if (auto* pull = std::get_if<protocol::PullSettings>(&scenario.watch)) {
    pull->to = scenario.push.from;
    lists.insert(lists.end(), {&pull->from, &pull->to});
  }
  keep_listed(scenario.world.cluster, lists);
}

void keep_few_senders(Scenario& scenario, std::size_t most) {
  protocol::PushSettings& push = scenario.push;
  if (scenario.team || push.gossips || !push.hearers.empty() || push.from.size() <= most) return;
  const NodeList all = push.from;
  if (std::ranges::any_of(all, [&](NodeId node) { return std::ranges::contains(push.to, node); }))
    return;
  if (keep_first_nodes(scenario.world, all, most)) push.from.resize(most);
}

void keep_few(Scenario& scenario, std::size_t most) {
  const protocol::PushSettings& push = scenario.push;
  if (scenario.team) return keep_sample(scenario);
  if (!push.asks || push.asks->connected || push.asks->connects_anew())
    keep_few_senders(scenario, most);
}

void keep_few_of_team(Scenario& scenario) {
  constexpr std::size_t kWatched = 6, kVoters = 15;
  const auto cut = [&](NodeList& nodes, std::size_t most) {
    if (nodes.size() <= most || !keep_first_nodes(scenario.world, NodeList(nodes), most))
      return false;
    nodes.resize(most);
    return true;
  };
  if (const auto* sessions = std::get_if<protocol::SessionSettings>(&scenario.watch)) {
    protocol::SessionSettings sample = *sessions;
    if (!cut(sample.watched, std::max(kWatched, sample.servers.size()))) return;
    sample.gather_members();
    return set_team(scenario, std::move(sample));
  }
  const auto* quorum = std::get_if<protocol::QuorumSettings>(&scenario.watch);
  if (quorum == nullptr) return keep_sample(scenario);
  protocol::QuorumSettings sample = *quorum;
  const bool all_vote = sample.monitors == sample.of;
  const auto needed = static_cast<std::size_t>(std::max(sample.probed, sample.votes.value_or(0)));
  if (!cut(sample.of, all_vote ? std::max(kVoters, needed + 1) : kWatched)) return;
  if (all_vote) sample.monitors = sample.of;
  sample.gather_members();
  set_team(scenario, std::move(sample));
}

}  // namespace flatline::scenario
