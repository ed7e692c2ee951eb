#pragma once
// Takes a setting's detection times and tolerated pauses from a replay of recorded heartbeats, in
// place of the model that was fitted to them.

#include "product_study/tolerance.hpp"
#include "recordings/replayed_crashes.hpp"
#include "tune/settings/figures.hpp"

namespace flatline::study {

/// The detection times. False alarms are left out, because the record counts them.
Figures figures_of(const ReplayedCrashes::Times& times, const scenario::Scenario& scenario,
                   const std::vector<scenario::Target>& targets);

/// The simulated tolerance, unless the replay survives pauses that are more than an interval
/// longer. The model has then taken skipped heartbeats for delay.
Tolerance held_against(const ReplayedCrashes::Times& times, double delay_s, Duration interval,
                       const Tolerance& simulated);

}  // namespace flatline::study
