#pragma once
// Simulates some minutes of a run to produce timeline.csv and the detectors' suspicion levels.

#include <atomic>
#include <string>
#include <vector>

#include "flatline/base/result.hpp"
#include "flatline/sim/run.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

/// timeline.csv of the plan's first world.
std::string simulated_timeline(const Plan& plan);

struct TalliedTimeline {
  qos::Tally tally;
  std::string csv;
};

/// The first replication of a team's world and its timeline.csv. A team runs as a whole, so only
/// the search for its first trouble is simulated twice. Both are incomplete once `*stop` is set.
TalliedTimeline run_with_timeline(const World& world, const sim::PreparedWorld& prepared,
                                  const std::vector<sim::JudgedSetting>& settings,
                                  const std::atomic<bool>* stop);

/// The levels of the first pair's detectors in the same minutes, as CSV: time_s, label, level.
/// Fails if no detector has a level, or if a clock is wrong.
Result<std::string> simulated_levels(const Plan& plan);

}  // namespace flatline::sweep
