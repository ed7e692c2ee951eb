#pragma once
// Reads from the scenario the facts that are needed to recommend a setting but are missing from the
// table of results, such as which nodes differ.

#include <functional>

#include "flatline/scenario/scenario.hpp"
#include "report/input/asked.hpp"

namespace flatline::study {

/// The name of the first node's group if `nodes` includes that whole group. Otherwise the name of
/// the first node.
std::string name_of_nodes(const world::Cluster& cluster, const std::vector<NodeId>& nodes);

/// How many times as long a run has to be until the detection time of a target has an upper bound.
/// `scenario` is null for a trace.
double times_to_bound(const scenario::Scenario* scenario, const scenario::Target& target);

/// The function for Asked::bound_without_one_offs, which only tables up to edition 5 need. Empty if
/// the scenario has no one-off fault, or if the bound cannot be computed.
std::function<double(const report::Row&)> bound_without_one_offs(
    const scenario::Scenario& scenario);

}  // namespace flatline::study
