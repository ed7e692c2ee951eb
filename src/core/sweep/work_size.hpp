#pragma once
// Prices the simulations of measure.hpp, in nanoseconds of a core with 2 GHz. No clock takes part,
// so a price may decide a result. It may be off by a factor of 5.

#include "rare/vouched.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

/// run_slice() simulates at least so many heartbeat intervals, of about so many pairs at most.
inline constexpr double kSliceIntervals = 8;
inline constexpr std::size_t kSlicePairs = 2048;

struct WorkSize {
  double ns = 0;           ///< For its ordinary run and its tables, on one core.
  double trial_ns = 0;     ///< For the shortest slice of it (slice.hpp).
  double bytes = 0;        ///< The likely memory of one thread.
  double least_bytes = 0;  ///< A sure lower bound of that memory.
};

WorkSize size_of(const World& world, const WorldOutline& outline);

double count_ns(const World& world);
/// It simulates a little. REQUIRES: the scenario has "down_to", and no obstacle to an estimate.
double estimate_ns(const World& world, rare::Precision precision = rare::Precision::tight);
/// The most work that the crash experiments of one of so many `worlds` may take. `messages` are
/// those of its ordinary run.
double crash_budget_ns(const scenario::Scenario& scenario, double messages, std::size_t worlds);

/// What all worlds of a plan need beyond their counts.
struct Price {
  double crashes_ns = 0, estimate_ns = 0;
};
/// A plan and its copies work this out once for each "down_to".
Price price_of(const Plan& plan);

/// What a row of the tables takes: the time to make it, and its room on disk with detection.csv.
inline constexpr double kRowNs = 1.2e5, kRowBytes = 12e3;

/// The messages per second, answers included, in one replication without faults. The simulated rate
/// is within a third of this. REQUIRES: the scenario has a team.
double sent_per_second(const scenario::Scenario& scenario);

}  // namespace flatline::sweep
