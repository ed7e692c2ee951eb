#pragma once
// Estimates a product's timeout from formulas in milliseconds, to show while `tune` simulates.

#include "tune/tune.hpp"

namespace flatline::study {

/// Estimates from formulas how long a product must wait to keep to the limit of false alarms, and
/// whether that is soon enough. It names no setting. REQUIRES: the request has a product.
report::Answer preview(const TuneRequest& request);

}  // namespace flatline::study
