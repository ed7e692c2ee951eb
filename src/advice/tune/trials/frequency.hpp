#pragma once
// Takes the user's own count of false alarms for a measurement of how often faults come.

#include "tune/trials/trial.hpp"

namespace flatline::study {

/// How much more often than in the scenario the faults must come, so that today's setting makes as
/// many false alarms as the user counts. Throws Failure(kUsage) if --now names no setting, and
/// Failure(kInvalid) if no fault of the scenario can explain the count.
Frequency frequency_of(const TuneRequest& request, const TrialOptions& given);

}  // namespace flatline::study
