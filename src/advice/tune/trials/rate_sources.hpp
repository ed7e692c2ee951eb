#pragma once
// Corrects the rates of a trial by what else is known: a long count, a record, or the user's count.

#include <vector>

#include "tune/trials/trial.hpp"

namespace flatline::study {

/// Gives `figures` the rates of a long run. With Method::estimate_and_count that run had no faults,
/// and only the part of the estimate that links cause can rise.
void take_count(Figures& figures, const Figures& counted, Method method,
                const std::vector<scenario::Target>& targets);

/// Holds the rates against the record behind the scenario, and scales them to the user's count.
void hold_against_evidence(Figures& figures, const scenario::Scenario& scenario,
                           const TrialOptions& options);

}  // namespace flatline::study
