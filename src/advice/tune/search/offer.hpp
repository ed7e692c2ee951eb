#pragma once
// What can be had in a scenario, for a user who has not said yet what is needed.

#include <utility>
#include <vector>

#include "tune/settings/trial_setting.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

/// The settings that no other one beats on both detection time and false alarms, a dozen of them.
/// Unless the caller `keeps_figures`, they only have to tell which settings are worth showing.
std::vector<std::pair<TrialSetting, Figures>> offer(const TuneRequest& request,
                                                    const TrialOptions& options, Duration longest,
                                                    bool keeps_figures);

}  // namespace flatline::study
