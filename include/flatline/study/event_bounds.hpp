#pragma once
// False alarms that come together are less evidence than as many that come alone.

#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>

#include "flatline/qos/intervals.hpp"

namespace flatline::study {

/// Garwood's bounds on a count of alarms, for as many independent ones as their events are worth.
/// `squares`: the sum over all events of the square of their alarms. Neither need be whole.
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

}  // namespace flatline::study
