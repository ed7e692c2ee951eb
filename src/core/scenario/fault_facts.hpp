// Leads from the kind of a fault in a world to its names and causes.
#pragma once

#include "flatline/world/fault_list.hpp"
#include "qos/fault_kinds.hpp"

namespace flatline::scenario {

const qos::FaultFacts& facts_of_kind(world::FaultKind kind);

}  // namespace flatline::scenario
