#pragma once
// Tells how robust the setting is that `tune` names in a scenario: whether it tolerates worse
// faults, which group of nodes fares worst, and which faults hit many nodes at once.

#include <string>

#include "tune/advice.hpp"
#include "tune/search/tuner.hpp"

namespace flatline::study {

/// A clause, for a choice that was made without the headroom that the scenario asks for.
std::string why_no_headroom(const TuneRequest& request, Verdict standing);

/// Adds what the sweep has not told of its choice. `searched` may be empty. Throws Failure.
void add_robustness(const TuneRequest& request, const TrialOptions& options, const Shown& chosen,
                    const Selection& searched, Advice& out);

}  // namespace flatline::study
