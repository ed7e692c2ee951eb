#pragma once
// The user's own count of false alarms as a measurement of his troubles.

#include "flatline/tune/tune.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

/// How many times as often his troubles strike as those of the scenario, so that the setting he
/// runs now errs as often as he counts. Throws Failure(kUsage) for a setting that is none, and
/// Failure(kInvalid) if the scenario troubles it so rarely that nothing can be said.
Frequency frequency_of(const TuneRequest& request, const TrialOptions& options);

}  // namespace flatline::study
