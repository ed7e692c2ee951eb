// Tells how many nodes of the whole fleet each simulated node stands for under "sample_nodes".
#include "scenario/node_sample.hpp"

#include <utility>
#include <variant>

namespace flatline::scenario {

std::size_t watched_in_all(const Scenario& scenario) {
  return scenario.node_sample ? scenario.node_sample->watched : watched_at_once(scenario);
}

double weight_of(const Scenario& scenario, NodeId watched) {
  const NodeSample* sample = scenario.node_sample.get();
  return sample != nullptr ? sample->strata.at(sample->stratum_of[watched.value]).weight() : 1;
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
