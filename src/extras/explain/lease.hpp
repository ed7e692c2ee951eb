#pragma once
// What a lease promises: when its holder has to stop, when another may begin, and what a crash, a
// pause and a lost message make of that.

#include <optional>

#include "flatline/base/time.hpp"
#include "report/answer.hpp"

namespace flatline::study {

struct LeaseRequest {
  Duration ttl{};                       ///< > 0
  double drift = 200e-6;                ///< No clock's rate is off by more; below 1.
  std::optional<Duration> renew_every;  ///< > 0; empty: three while it may be held.
  /// > 0; empty: as long as is safe, with room for the pause.
  std::optional<Duration> give_up_after;
  Duration round_trip = milliseconds(10);
  double loss = 0;  ///< Of each message.
  struct Pause {
    double longer = 0;  ///< The share of pauses that last longer.
    Duration length{};
  };
  std::optional<Pause> pause;
};

report::Answer explain_lease(const LeaseRequest& request);

}  // namespace flatline::study
