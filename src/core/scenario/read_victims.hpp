// Reads whom a fault strikes. Besides the names of nodes, that may be "leader" or "others".
#pragma once

#include <optional>

#include "scenario/reader.hpp"

namespace flatline::scenario {

struct NamedVictims {
  std::vector<NodeId> nodes;  ///< With `names_leader`, the last one stands in for the leader.
  bool names_leader = false;
};

/// The nodes at `key` of a fault. REQUIRES: the scenario has its duration and its protocol.
NamedVictims read_victims(Fields& fault, std::string_view key, const Scenario& scenario);

/// "a" and "b" of a partition. REQUIRES: the same.
world::PartitionSides read_sides(Fields& partition, const Scenario& scenario);

}  // namespace flatline::scenario
