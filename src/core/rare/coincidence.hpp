#pragma once
// How often several monitors would err together by chance alone. Troubles that they share only add
// to that. So an estimate that lies far below it has missed a way to a false alarm.

#include <cstddef>
#include <span>

namespace flatline::rare {

/// How one monitor errs about the node.
struct Suspicion {
  double monthly = 0;        ///< False alarms.
  double share_of_time = 0;  ///< In which a false alarm lasts.
};

/// How often in a month the number of independent monitors that suspect the node rises to `enough`.
/// REQUIRES: enough >= 1.
double monthly_coincidences(std::span<const Suspicion> monitors, std::size_t enough);

}  // namespace flatline::rare
