// Looks up the names of a kind of fault, and the causes under which its false alarms are counted.
#pragma once

#include "qos/fault_kinds.hpp"
#include "world/fault_list.hpp"

namespace flatline::scenario {

const qos::FaultFacts& facts_of_kind(world::FaultKind kind);

}  // namespace flatline::scenario
