#pragma once
// Whether the monitors of `pull` reach their nodes over connections.

#include "flatline/protocol/pull.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/world/model.hpp"

namespace flatline::scenario {

/// True if the links of all pairs are tcp, in both directions.
bool is_connected(const protocol::PullSettings& pull, const world::Model& model);

/// Whether each check opens a connection of its own, so that none is ever idle.
inline bool connects_anew(const Scenario& scenario) {
  return scenario.push.asks && scenario.push.asks->connects_anew();
}

}  // namespace flatline::scenario
