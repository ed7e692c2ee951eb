#include "sweep/calm_link.hpp"

#include <algorithm>

#include "sim/replay/record.hpp"

namespace flatline::sweep {

std::vector<LinkBeat> calm_beats(scenario::Scenario scenario, std::int64_t intervals) {
  scenario.world.faults = {};
  scenario.detectors.clear();
  scenario.replications = 1;
  scenario.duration = std::min(kLongestTime / 2, scenario.push.interval * intervals);
  std::vector<LinkBeat> beats;
  const sim::PreparedWorld world(scenario, Duration{});
  sim::record_pair(world, [&](const sim::BeatTaken& beat) {
    beats.push_back({{beat.taken.ns}, {beat.seq}, {beat.sent.ns}});
  });
  return beats;
}

}  // namespace flatline::sweep
