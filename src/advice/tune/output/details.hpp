#pragma once
// Adds details to the recommendation of `tune`: its assumptions and, for the web page, results
// under worse conditions, a chart of a false alarm and the scenario.

#include <vector>

#include "tune/trials/setting_evaluator.hpp"

namespace flatline::study {

/// Fills in Advice::assumed, and the cautions and asides that the request gives rise to.
void add_assumptions(const TuneRequest& request, const TrialOptions& options, Advice& advice);

/// Adds the chosen setting's figures under worse conditions, the chart of one false alarm, and the
/// scenario. `settings` has one entry for each candidate. REQUIRES: advice.chosen.
void add_details(const TuneRequest& request, const Question& question, const TrialOptions& options,
                 SettingEvaluator& evaluator, const std::vector<const TrialSetting*>& settings,
                 Advice& advice);

}  // namespace flatline::study
