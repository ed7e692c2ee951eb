#pragma once
// The false alarms around recurring crashes of nodes and monitors: a slow start, a window that is
// empty, a connection that has to be opened again. Episodes have no crashes, so these are counted
// in histories without their calm time (crash_history.hpp):
//
//   rate = false alarms in the kept time / all time  +  share of the time cut out * steady rate

#include <vector>

#include "rare/vouched.hpp"

namespace flatline::rare {

/// Turns the rates without crashes into those of the scenario, by row of a tally. Returns false if
/// the work is stopped. REQUIRES: all faults of `recurring` recur.
bool add_restarts(const scenario::Scenario& recurring,
                  const std::vector<scenario::JudgedSetting>& settings, const Task& task,
                  std::vector<VouchedRate>& rates);

}  // namespace flatline::rare
