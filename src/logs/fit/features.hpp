#pragma once
// Every assumption of the model held against the record.

#include "fit/trace_fit.hpp"

namespace flatline::fit {

/// Sets fifo and features. REQUIRES: the rest of `out` is there.
void check_features(TraceFit& out);

/// A feature with its p value in what was found.
Feature tested(std::string name, double p_value, const std::string& found);
/// Whether the best family tells how often values are late. `things`: "heartbeats".
Feature law_feature(std::string name, const DrawnLaw& law, const std::string& things);

}  // namespace flatline::fit
