#pragma once
// Rounds the numbers of a fit to those that a person would write into a scenario.

#include "fit/trace_fit.hpp"

namespace flatline::study {

/// No number moves by more than a tenth of its 95 % interval or by half a percent, whichever is
/// more, and none by more than 5 %.
fit::TraceFit with_round_values(fit::TraceFit fit);
fit::DrawnLaw with_round_values(fit::DrawnLaw distribution);

}  // namespace flatline::study
