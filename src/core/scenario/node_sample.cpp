// Tells how many nodes of the whole fleet each simulated node stands for under "sample_nodes".
#include "scenario/node_sample.hpp"

#include <set>
#include <utility>
#include <variant>

namespace flatline::scenario {

void NodeSample::add(Stratum more, bool is_even) {
  if (more.nodes.empty()) return;
  simulated += more.nodes.size();
  watched += more.stands_for;
  for (Stratum& known : strata) {
    if (!is_even && known.stands_for * more.nodes.size() != more.stands_for * known.nodes.size())
      continue;
    known.nodes.insert(known.nodes.end(), more.nodes.begin(), more.nodes.end());
    known.stands_for += more.stands_for;
    return;
  }
  strata.push_back(std::move(more));
}

void NodeSample::index_nodes(std::size_t cluster_size) {
  stratum_of.assign(cluster_size, strata.size());
  for (std::size_t s = 0; s < strata.size(); ++s) {
    for (const NodeId node : strata[s].nodes) stratum_of[node.value] = s;
  }
}

std::size_t watched_in_all(const Scenario& scenario) {
  return scenario.node_sample ? scenario.node_sample->watched : watched_at_once(scenario);
}

double weight_of(const Scenario& scenario, NodeId watched) {
  const NodeSample* sample = scenario.node_sample.get();
  return sample != nullptr ? sample->strata.at(sample->stratum_of[watched.value]).weight() : 1;
}

double count_in_fleet(const Scenario& scenario, const std::vector<NodeId>& nodes) {
  double count = 0;
  for (const NodeId node : nodes) count += weight_of(scenario, node);
  return count;
}

void watch_only(Scenario& scenario, const std::vector<NodeId>& nodes) {
  const std::set<NodeId> kept(nodes.begin(), nodes.end());
  protocol::PushSettings& push = scenario.push;
  const std::vector<NodeId> from = std::exchange(push.from, {});
  const std::vector<std::vector<NodeId>> hearers = std::exchange(push.hearers, {});
  for (std::size_t sender = 0; sender < from.size(); ++sender) {
    if (!kept.contains(from[sender])) continue;
    push.from.push_back(from[sender]);
    if (!hearers.empty()) push.hearers.push_back(hearers[sender]);
  }
  scenario.node_sample = nullptr;
}

bool has_strata(const Scenario& scenario) {
  return scenario.node_sample && scenario.node_sample->strata.size() > 1;
}

void sample_in_proportion(Scenario& scenario) {
  if (!has_strata(scenario)) return;
  Scenario even = scenario.node_sample->read_in_proportion();
  if (auto* pull = std::get_if<protocol::PullSettings>(&scenario.watch)) {
    pull->from = even.push.to;
    pull->to = even.push.from;
  }
  scenario.push.from = std::move(even.push.from);
  scenario.push.to = std::move(even.push.to);
  scenario.world = std::move(even.world);
  scenario.node_sample = std::move(even.node_sample);
}

}  // namespace flatline::scenario
