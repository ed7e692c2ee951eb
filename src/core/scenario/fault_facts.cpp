#include "scenario/fault_facts.hpp"

#include <tuple>

#include "flatline/base/check.hpp"
#include "scenario/shapes_faults.hpp"

namespace flatline::scenario {
namespace {

static_assert(std::tuple_size_v<decltype(kFaults)> == qos::kFaultKinds.size(),
              "each fault of a scenario has a row in qos/fault_kinds.hpp");

std::string_view key_of(world::FaultKind kind) {
  using world::FaultKind;
  switch (kind) {
    case FaultKind::crash:
      return kCrash.heading.name;
    case FaultKind::stall:
      return kStall.heading.name;
    case FaultKind::partition:
      return kPartition.heading.name;
    case FaultKind::hold_up:
      return kHoldUp.heading.name;
    case FaultKind::route_change:
      return kRouteChange.heading.name;
    case FaultKind::overload:
      return kOverload.heading.name;
    case FaultKind::gray_failure:
      return kGrayFailure.heading.name;
    case FaultKind::clock_step:
      return kClockStep.heading.name;
  }
  return {};
}

}  // namespace

const qos::FaultFacts& facts_of_kind(world::FaultKind kind) {
  const qos::FaultFacts* facts = qos::fault_with_key(key_of(kind));
  FLATLINE_CHECK(facts != nullptr, "each kind of fault has a row in qos/fault_kinds.hpp");
  return *facts;
}

}  // namespace flatline::scenario
