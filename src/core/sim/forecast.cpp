// A rough rate of false alarms from formulas alone: runs of losses, plus long faults.
#include "sim/forecast.hpp"

#include <cmath>

#include "sim/uncertainty/troubles.hpp"

namespace flatline::sim {

std::function<double(double wait_s)> forecast_of(const scenario::Scenario& scenario) {
  const double node_seconds = scenario.duration.seconds() * scenario.replications *
                              static_cast<double>(scenario.push.from.size());
  const auto& loss = scenario.world.default_link.loss;
  return [troubles = troubles_of(scenario), node_seconds, lost = loss ? loss->probability : 0,
          interval_s = scenario.push.interval.seconds()](double wait_s) {
    // A false alarm needs one heartbeat that arrives, followed by `in_a_row` lost ones.
    const double in_a_row = std::max(1.0, std::round(wait_s / interval_s));
    double rate = (1 - lost) * std::pow(lost, in_a_row) / interval_s;
    for (const NamedTrouble& each : troubles)
      rate += each.trouble.times * each.trouble.nodes * each.trouble.alarms(wait_s) / node_seconds;
    return rate;
  };
}

}  // namespace flatline::sim
