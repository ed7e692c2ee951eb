#pragma once
// A rough answer within milliseconds, to show while the simulation runs.

#include "flatline/tune/tune.hpp"

namespace flatline::study {

/// Estimates from formulas how long a product must wait to keep to the limit of false alarms, and
/// whether that is soon enough. It names no setting. REQUIRES: the request has a product.
Answer preview(const TuneRequest& request);

}  // namespace flatline::study
