// Gives a product as many nodes as its log speaks of, because detection times can depend on that.
#pragma once

#include <string>

#include "flatline/recordings/record.hpp"
#include "flatline/systems/system.hpp"

namespace flatline::study {

/// A size that the user has set stays. A log that names one or two nodes does not show its cluster.
inline systems::System with_logged_cluster(const systems::System& system, const Record& record) {
  const AlarmExtent& extent = record.extent();
  if (record.kind() != trace::Kind::alarms || !system.has("nodes") || system.is_given("nodes") ||
      extent.is_of_leader || (extent.nodes < 3 && !extent.is_said))
    return system;
  const auto sized = system.with("nodes", std::to_string(extent.nodes));
  return sized ? sized.value() : system;
}

}  // namespace flatline::study
