#pragma once
// What would break a setting: its figures in a few worse worlds.

#include <vector>

#include "tune/trials/setting_evaluator.hpp"

namespace flatline::study {

/// The request as the simulated world alone answers it, without the user's record or count.
TuneRequest as_simulated(TuneRequest request);

/// The figures of the setting in each worse world, by the method that gives them in the world as it
/// is. Throws Failure.
std::vector<Variant> in_worse_times(const TuneRequest& request, const Question& question,
                                    const TrialOptions& options, const TrialSetting& setting);

}  // namespace flatline::study
