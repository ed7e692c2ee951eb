#pragma once
// Intervals for clustered false alarms, which are weaker evidence than as many independent ones.

#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>

#include "qos/intervals.hpp"

namespace flatline::conclusion {

/// Garwood's bounds on a count of alarms, widened for clustering. An event is a cluster of alarms.
/// `squares`: the sum of the squared sizes of all events. Neither argument need be a whole number.
qos::Bounds bounds_of_events(double alarms, double squares);

/// The same from the number of alarms in each event.
inline qos::Bounds bounds_of_events(const std::map<std::size_t, double>& events) {
  double alarms = 0, squares = 0;
  for (const auto& [event, size] : events) {
    alarms += size;
    squares += size * size;
  }
  return bounds_of_events(alarms, squares);
}

}  // namespace flatline::conclusion
