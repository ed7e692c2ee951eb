#pragma once
// Search using importance sampling, and the choice on the grid of a sweep.

#include <optional>

#include "tune/search/tuner.hpp"

namespace flatline::study {

/// The setting that a sweep names. If its count leaves the verdict open, this takes the estimate
/// where that serves. Nothing if the user prefers otherwise, or if more than the grid is searched.
/// Throws Failure.
std::optional<Selection> choice_of_sweep(const TuneRequest& request, const Question& question,
                                         const TrialOptions& options);

/// Narrows the values down from a coarse look. REQUIRES: options.down_to is set. Throws Failure.
Selection search_with_estimate(const TuneRequest& request, const Question& question,
                               const TrialOptions& options);

}  // namespace flatline::study
