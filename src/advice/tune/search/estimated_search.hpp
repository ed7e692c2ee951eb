#pragma once
// Search using importance sampling, and the choice on the grid of a sweep.

#include "tune/search/tuner.hpp"

namespace flatline::study {

/// Among listed values this takes the setting that a sweep concludes. Other values are narrowed
/// down from a coarse look. REQUIRES: options.down_to is set. Throws Failure.
Selection search_with_estimate(const TuneRequest& request, const Question& question,
                               const TrialOptions& options);

}  // namespace flatline::study
