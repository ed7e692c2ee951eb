#pragma once
// What an advice says beyond its figures: what it assumes, and what only a page shows.

#include <vector>

#include "tune/setting_evaluator.hpp"

namespace flatline::study {

/// Fills in Advice::assumed, and the cautions and asides that the request gives rise to.
void add_assumptions(const TuneRequest& request, const TrialOptions& options, Advice& advice);

/// What would break the chosen setting, a false alarm heartbeat by heartbeat, and the scenario.
/// `steps`: those of the candidates. REQUIRES: advice.chosen.
void add_details(const TuneRequest& request, const Question& question, const TrialOptions& options,
                 const std::vector<const Step*>& steps, Advice& advice);

/// The scenario with the line's setting in it, as files with which `flatline run` gives the same
/// figures as far as it is long enough: one, or one for each host, the first of them first.
std::vector<SideFile> scenario_files(const TuneRequest& request, const Site& site,
                                     const Line& line);

}  // namespace flatline::study
