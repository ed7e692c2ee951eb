#pragma once
// Counts the restarts of a cluster that each false alarm stops. The alarms that one occurrence of a
// shared fault makes are one restart, so such faults are measured apart from all else.

#include <optional>
#include <string>
#include <vector>

#include "conclusion/caveats/incidents.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// The faults of a world that silence several watched nodes at once.
struct SharedFaults {
  std::vector<SharedFault> measured = {};
  /// Those that stay in the world, so that each of their alarms counts as a restart: "route
  /// changes".
  std::vector<std::string> others = {};
};

/// Takes those that can be measured out of the world. REQUIRES: it has no one-off faults.
SharedFaults take_shared_faults(sweep::World& world);

/// What is known of a cell without those faults.
struct WithoutShared {
  double detection_s = 0;
  double alarms = 0;  ///< Of a node, per second.
};

/// The restarts a second that the faults cause, by cell of `rest`, the world that they were taken
/// from. Empty if the work is stopped.
std::optional<std::vector<double>> restarts_from(const std::vector<SharedFault>& faults,
                                                 const sweep::World& rest,
                                                 const std::vector<WithoutShared>& cells,
                                                 const std::string& state,
                                                 const sweep::Control& control);

}  // namespace flatline::conclusion
