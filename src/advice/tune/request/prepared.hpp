#pragma once
// Validates a request to `tune` before the search, and drops a recording that cannot answer it.

#include "flatline/tune/tune.hpp"

namespace flatline::study {

/// Refuses what cannot be answered at all, and drops a record that cannot tell what is asked.
/// Throws Failure.
TuneRequest prepared(TuneRequest request);

/// Whether a sweep of the scenario of a prepared request would estimate its rates.
bool is_estimated(const TuneRequest& request);

/// The "down_to" that can prove a limit of so many false alarms per node and month.
std::string depth_for(double monthly);

}  // namespace flatline::study
