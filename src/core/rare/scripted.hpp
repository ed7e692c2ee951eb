// The faults of a scenario that happen exactly once and can cause a false alarm. A gray failure
// cannot, and nor can a crash from which the node does not return.
#pragma once

#include <string>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/scenario/scenario.hpp"
#include "world/fault_list.hpp"

namespace flatline::rare {

/// The one-off faults of one kind.
struct ScriptedFaults {
  world::FaultKind kind = world::FaultKind::crash;
  std::string name;  ///< For the column "tripped_by": "stall at 10m", "3 one-off stalls".
  std::vector<qos::Cause> causes;                ///< Of their false alarms.
  std::vector<std::pair<double, double>> spans;  ///< Start and latest end, in seconds.
};

/// The name for several faults, of which it is not known which one trips a row.
inline constexpr const char* kSomeOneOffs = "one-off faults";

bool has_one_offs(const scenario::Scenario& scenario);
std::vector<ScriptedFaults> one_offs_in(const scenario::Scenario& scenario);
/// All other faults keep their random streams.
scenario::Scenario without_one_offs(scenario::Scenario scenario);

/// As steady_part(), but with the crashes that recur.
scenario::Scenario recurring_part(scenario::Scenario scenario);
/// Whether a node that recurring crashes strike can return so soon, or so slowly, that a monitor
/// with this wait gives it up after its return.
bool restarts_may_alarm(const scenario::Scenario& scenario, double wait_s);
/// About how often such a monitor gives up a node after its return, because it starts slowly.
double late_returns_per_second(const scenario::Scenario& scenario, double wait_s);

/// tripped_by() for a counted run, with any way to watch: the faults that cause a false alarm in
/// short runs without other faults. REQUIRES: no setting is a program.
std::vector<std::vector<std::string>> tripped_in_trials(
    const scenario::Scenario& scenario, const std::vector<scenario::JudgedSetting>& settings,
    Duration warm_up);

/// Whether a fault that recurs names the leader. recurring_part() leaves such a fault out.
bool strikes_leader_for_ever(scenario::Scenario scenario);

}  // namespace flatline::rare
