#pragma once
// The rule `safe`: the smallest change to the current setting that meets the limits with room for
// error. docs/reference/RESULTS.md has its steps.

#include "conclusion/choice/choosing.hpp"

namespace flatline::conclusion {

/// The wait is about so many times the shortest that is quiet enough.
inline constexpr double kRoom = 2;

/// An upper bound that is so many times that of a longer wait hides false alarms.
inline constexpr double kFarWider = 10;

/// The shortest wait that an engineer would deploy, whatever the scenario's faults are. If lost
/// heartbeats count, it survives two of them. Otherwise it is a second, or one shorter interval.
double least_wait_s(double interval_s, bool counts_losses);
/// The same for a wait that is a count of failures.
constexpr double least_count(bool counts_losses) {
  return counts_losses ? 3 : 0;
}

struct SafeChoice {
  const MeasuredSetting* best = nullptr;
  SafeReason reason;
};

/// Chooses among `meeting`, of which there must be some. `all` tell where each line becomes quiet.
SafeChoice safe_choice(const Grid& grid, const Asked& asked, const Candidates& meeting,
                       const Candidates& all);

/// Whether a setting keeps the rate that the rule aims at where false alarms have no limit.
bool keeps_aim(const Asked& asked, const MeasuredSetting& point);

/// Of equally good settings, the longest wait at the interval that the rule tries first.
const MeasuredSetting* most_patient_of(const Grid& grid, const Candidates& candidates);

/// A longer wait makes no more false alarms. So an undecided setting is left out if a longer wait
/// on its line surely makes too many, or has a far narrower bound.
Candidates without_refuted(const Grid& grid, const Asked& asked, const Candidates& all);

}  // namespace flatline::conclusion
