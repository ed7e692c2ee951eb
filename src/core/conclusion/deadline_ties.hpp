#pragma once
// A heartbeat that arrives exactly on its deadline is in time in the tables. The least jitter makes
// it late every other time, so the conclusion counts it as late.

#include "conclusion/doubts.hpp"
#include "report/choice/robustness.hpp"

namespace flatline::study {

/// Whether a recurring fault can bring a heartbeat exactly onto a deadline of some cell.
bool has_ties(const sweep::World& world);

/// Moves such deadlines a nanosecond earlier. Every random draw stays as it is.
void move_tied_deadlines(sweep::World& world);

/// Simulates the conclusion's settings again with such heartbeats as late, and concludes anew.
/// `plan` is null if nothing can be simulated. The choice then stays.
report::DeadlineTies count_ties_as_late(report::Conclusion& conclusion, const sweep::Plan* plan,
                                        const Judging& judging, const Effort& effort);

}  // namespace flatline::study
