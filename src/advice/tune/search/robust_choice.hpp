#pragma once
// Tests how robust the setting is that `tune` finds in a scenario: whether it tolerates worse
// faults (headroom), which group of nodes fares worst, and which faults hit many nodes at once.

#include "tune/search/narrower.hpp"
#include "tune/search/tuner.hpp"

namespace flatline::study {

/// Chooses again, among the settings that the search has tried. REQUIRES: the scenario asks for
/// headroom, and `chosen` meets the targets.
conclusion::Headroom move_to_headroom(const TuneRequest& request, const Question& question,
                                      const TrialOptions& options, const Narrower& narrower,
                                      Place& chosen);

/// The search pools its estimates, and so proves rates that are too close to their limit for one
/// `run`. This gives the next setting that such a run proves too, or else `chosen`. REQUIRES:
/// `chosen` meets the targets, and the estimate serves the scenario.
Place proved_by_run(const TuneRequest& request, const Question& question,
                    const TrialOptions& options, const Narrower& narrower, Place chosen);

/// A clause, for a choice that was made without the headroom that the scenario asks for.
std::string why_no_headroom(const TuneRequest& request, Verdict standing);

/// Completes what the search knows of its choice. `searched` may be empty. Throws Failure.
void add_robustness(const TuneRequest& request, const TrialOptions& options, const Shown& chosen,
                    const Selection& searched, Advice& out);

}  // namespace flatline::study
