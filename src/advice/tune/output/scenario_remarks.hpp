#pragma once
// Selects the node states whose results `tune` reports for a scenario, and adds caveats on them.

#include "tune/search/tuner.hpp"

namespace flatline::study {

/// Whether one-off faults trip the chosen setting, or a faster one. May be empty.
std::string sentence_on_one_offs(const Advice& advice);

/// Lets the figures of a scenario be those of the states that its targets name. As in a sweep, one
/// kind of target alone decides for both times and rates.
void show_states_of_targets(const TuneRequest& request, TrialOptions& options);

/// Says whose state the figures are, what the rate leaves out, and how it was found. `searched` may
/// be empty. REQUIRES: the advice has a choice with `figures`.
void add_scenario_remarks(const TuneRequest& request, const Figures& figures,
                          const Selection& searched, Advice& advice);

/// Says that the figures are the worst of several conditions. With costs, it also names the best
/// setting under each, and what a wrong guess costs.
void add_condition_remarks(const TuneRequest& request, const Selection& searched, Advice& advice);

}  // namespace flatline::study
