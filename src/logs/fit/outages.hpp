#pragma once
// Separates the outages of a record from its ordinary loss.

#include <vector>

#include "fit/trace_fit.hpp"

namespace flatline::fit {

/// Sets TraceFit::loss and TraceFit::outages. An outage is a run of lost heartbeats so long that
/// the fitted loss would make one in fewer than one of 20 such records. Long bursts count as
/// loss only if there are enough to show their distribution. The loss is then fitted
/// without these runs. REQUIRES: at least one fate, and `fit` has its interval and its observed
/// time.
void fit_loss_and_outages(std::vector<Fate> fates, TraceFit& fit);

}  // namespace flatline::fit
