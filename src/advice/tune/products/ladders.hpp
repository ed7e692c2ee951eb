#pragma once
// Builds the lists of settings from short to long timeouts ("ladders") from which `tune` chooses,
// and selects the settings that are shown beside the chosen one.

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tune/products/choosing.hpp"

namespace flatline::study {

/// The setting from which the steps of a product lead up and down.
struct LadderStart {
  systems::System system;
  std::vector<std::string> turned;  ///< The settings that name a step.
  double least_dial = 0;            ///< Steps with a smaller dial are left out.
};

LadderStart start_of_product(const TuneRequest& request);

/// The steps of the request's product, or the values that the user gave. `today`: what runs.
Ladder ladder_of_product(const TuneRequest& request, const std::shared_ptr<const Site>& site,
                         const LadderStart& from, const systems::System& today,
                         SettingEvaluator& evaluator);

/// The round values along a line of a scenario, or the values that the user gave. `today` may be
/// null.
Ladder ladder_of_line(const TuneRequest& request, const std::shared_ptr<const Site>& site,
                      const Line& line, const Step* today, SettingEvaluator& evaluator);

/// A candidate of an answer, and its Candidate::rank.
using Row = std::pair<SettingEvaluator::Id, int>;

/// The chosen step and the most informative steps around it, in the order of the ladder.
std::vector<Row> rows_around(const TuneRequest& request, const Ladder& ladder, const Pick& pick,
                             SettingEvaluator& evaluator);

}  // namespace flatline::study
