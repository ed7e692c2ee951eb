#pragma once
// Decides whether `tune` reports the user's targets as met. That overall verdict may differ from
// the verdict on the chosen setting alone.

#include "tune/trials/setting_evaluator.hpp"

namespace flatline::study {

/// `is_concluded`: the conclusion of a sweep has judged the choice. REQUIRES: advice.chosen.
Verdict standing_of_answer(const TuneRequest& request, const Advice& advice, bool is_concluded);

/// For alarms that may have another cause than silences: names the setting that outlasts their
/// lengths. As long as that setting may meet the targets, the answer is not `missed`.
void add_outlasting(SettingEvaluator& evaluator, SettingEvaluator::Id id, Advice& advice);

}  // namespace flatline::study
