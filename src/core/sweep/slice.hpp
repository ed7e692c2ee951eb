#pragma once
// A little of a plan, to see what all of it will cost.

#include "flatline/qos/tally.hpp"
#include "sweep/execute.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

/// A part of a world's time, with some of its senders.
struct Slice {
  World world;
  qos::Tally tally;
  double heartbeats = 0;  ///< Simulated, warm-up included.
  double time = 0;        ///< Share of the world's time.
  double pairs = 0;       ///< Share of its pairs and replications.
};

/// Simulates a `share` (above 0, at most 1) of the time of world `w`, as execute() does, for some
/// of its senders. At least some intervals: less would measure nothing but how pairs are set up.
Slice run_slice(const Plan& plan, std::size_t w, double share, Engine engine);

/// Does what execute() does with a world that is simulated, and keeps nothing.
void tabulate(const Plan& plan, const Slice& slice);

}  // namespace flatline::sweep
