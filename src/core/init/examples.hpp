#pragma once
// The delays and faults that `flatline init` writes as examples.

#include <cstdint>

#include "flatline/base/time.hpp"

namespace flatline::init {

struct Lognormal {
  Duration median;
  double sigma = 0;
};

struct ExampleFault {
  Duration mean_time_between;
  Lognormal length;
};

struct Examples {
  Lognormal delay;
  Duration good_mean = hours(1), bad_mean;  ///< Of the bursts of loss, like the next two.
  double loss_good = 0.005, loss_bad = 0.7;
  ExampleFault pauses, partitions;
  Duration between_crashes = days(7);
};

/// For pings, or else for heartbeats. `calmer` shortens them for a fast network.
inline Examples examples_for(bool is_ping, std::int64_t calmer) {
  return {
      .delay = {milliseconds(is_ping ? 40 : 20) / calmer, 0.6},
      .bad_mean = seconds(is_ping ? 2 : 1) / calmer,
      .pauses = {hours(2), {milliseconds(is_ping ? 500 : 200) / calmer, 1}},
      .partitions = {is_ping ? hours(12) : days(30), {seconds(is_ping ? 10 : 3) / calmer, 0.8}}};
}

}  // namespace flatline::init
