#pragma once
// What is settled about a request before any setting is tried.

#include "flatline/tune/tune.hpp"

namespace flatline::study {

/// Refuses what cannot be answered at all, and drops a record that cannot tell what is asked.
/// Throws Failure.
TuneRequest prepared(TuneRequest request);

}  // namespace flatline::study
