#pragma once
// Builds the lists of settings from short to long timeouts ("ladders") from which `tune` chooses,
// and selects those that are shown beside the chosen one. Each setting of a ladder is a "step".

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tune/products/choosing.hpp"

namespace flatline::study {

/// A product's ladder leads up and down from this setting.
struct LadderStart {
  systems::System system;
  std::vector<std::string> turned;  ///< The steps differ in these parameters.
  double least_dial = 0;            ///< The tuned parameter is at least this in each step.
};

LadderStart start_of_product(const TuneRequest& request);

/// Builds the ladder of the request's product, or of the values that the user gave. `today` is the
/// setting that runs now.
Ladder ladder_of_product(const TuneRequest& request,
                         const std::shared_ptr<const ClusterSetup>& setup, const LadderStart& from,
                         const systems::System& today, SettingEvaluator& evaluator);

/// Builds a ladder of the round values in a scenario's range, or of the values that the user gave.
/// `today` may be null.
Ladder ladder_of_range(const TuneRequest& request, const std::shared_ptr<const ClusterSetup>& setup,
                       const SettingRange& range, const TrialSetting* today,
                       SettingEvaluator& evaluator);

/// A row of the answer's table is a setting and its Candidate::rank.
using Row = std::pair<SettingEvaluator::Id, int>;

/// Returns the chosen step and the most informative steps around it, in the order of the ladder.
std::vector<Row> rows_around(const TuneRequest& request, const Ladder& ladder, const Pick& pick,
                             SettingEvaluator& evaluator);

}  // namespace flatline::study
