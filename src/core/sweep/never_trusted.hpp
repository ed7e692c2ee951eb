#pragma once
// Finds the healthy nodes that a setting never trusts. Such a node has no false alarm and no
// detection time, so every other measure leaves it out.

#include <vector>

#include "sweep/plan.hpp"

namespace flatline::sweep {

/// By row of a tally. If one member leads, all members stand for a team in which hardly anybody
/// ever does.
using NeverTrusted = std::vector<std::vector<NodeId>>;

/// Tries one node of each kind without faults and bursts of loss, so that neither an outage nor the
/// length of the run decides. With a `count`, it skips the kinds that were clearly trusted there.
NeverTrusted never_trusted_in(const World& world, const qos::Tally* count = nullptr);

}  // namespace flatline::sweep
