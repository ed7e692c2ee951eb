#pragma once
// One false alarm in the form of timeline.csv, for a chart.

#include <string>

#include "sim/retrace.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

std::string alarm_csv(const World& world, const sim::RetracedAlarm& alarm, const std::string& label,
                      State state);

}  // namespace flatline::sweep
