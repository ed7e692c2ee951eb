#pragma once
// Validates a request to `tune` before the search, and drops a recording that cannot answer it.

#include "tune/tune.hpp"

namespace flatline::study {

/// Refuses what cannot be answered at all, and drops a record that cannot tell what is asked.
/// Throws Failure.
TuneRequest prepared(TuneRequest request);

/// Whether the estimate serves the scenario of a prepared request.
bool is_estimated(const TuneRequest& request);

}  // namespace flatline::study
