#pragma once
// Estimates the false alarms of members that influence each other: teams, and gossip that detectors
// judge. One node cannot be simulated alone there, so each trial is a short run of all members.
//
//   rate = rate without faults + sum over faults of occurrences a second * alarms per occurrence
//
// fault_trials.hpp describes the sum. The rate without faults comes from loss and from the
// protocol's own chance. It is counted in plain trials, and also forced where tilts.hpp knows how.
// Both kinds of trial also have members down, for the share of the time that long repairs take.
// Each of these parts is a stratum, and further trials go where they narrow an interval most.

#include <optional>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "rare/vouched.hpp"

namespace flatline::rare {

inline bool is_coupled(const scenario::Scenario& scenario) {
  return scenario.team || scenario.push.gossips;
}

/// Whether links can lose or delay enough to cause false alarms that the estimate only counts.
bool only_counts_loss(const scenario::Scenario& scenario);

/// By row of a tally. REQUIRES: is_coupled().
std::optional<std::vector<VouchedRate>> estimate_team(
    const scenario::Scenario& scenario, const std::vector<scenario::JudgedSetting>& settings,
    const Task& task);
/// About how many nanoseconds of a core with 2 GHz that takes.
double expected_team_ns(const scenario::Scenario& scenario, std::size_t settings);

/// How many members each trial simulates.
std::size_t members_in_trials(const scenario::Scenario& scenario);

/// How long a silence has to last, at most, to trip any of these settings.
Duration patience_of_team(const scenario::Scenario& steady,
                          const std::vector<scenario::JudgedSetting>& settings);

/// A time of 99 % has an upper bound only from this many crashes on: 0.99^368 < 0.025.
inline constexpr std::int64_t kCrashesForBound = 368;
/// The tally of members that crash amid the scenario's recurring faults. The experiments stop early
/// once their events would take about `budget_ns`. Empty if none is detected. They go on until
/// there are `wanted` crashes, if that is more than usual. REQUIRES: a team.
std::optional<qos::Tally> crash_experiments(const scenario::Scenario& whole,
                                            const std::vector<scenario::JudgedSetting>& settings,
                                            double budget_ns, bool is_patient, std::int64_t wanted);
/// About how many nanoseconds they take if their budget is enough.
double expected_crashes_ns(const scenario::Scenario& scenario);

}  // namespace flatline::rare
