#pragma once
// Whether the monitors of `pull` reach their nodes over connections.

#include "flatline/protocol/pull.hpp"
#include "flatline/world/model.hpp"

namespace flatline::scenario {

/// True if the links of all pairs are tcp, in both directions.
bool is_connected(const protocol::PullSettings& pull, const world::Model& model);

}  // namespace flatline::scenario
