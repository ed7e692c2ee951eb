#pragma once
// What one pause of the sender does to a simple timeout. Seconds throughout.

#include "flatline/base/check.hpp"
#include "oracle/delay_law.hpp"
#include "oracle/integrate.hpp"
#include "oracle/shape.hpp"

namespace flatline::oracle {

/// What a sender does when it wakes.
enum class AfterPause {
  sends_at_once,  ///< The overdue heartbeat goes out at once.
  skips_to_grid,  ///< Missed heartbeats are dropped; the next one goes out on the fixed grid of
                  ///< eta.
};

/// Pr(one pause at a uniform phase makes a simple timeout suspect), constant delay, no loss:
///   sends_at_once: 1 / eta int_(T - eta)^T Pr(P > y) dy
///   skips_to_grid: 1 / eta int_((k - 1) eta)^(k eta) Pr(P > y) dy, k = floor(T / eta)
/// The second also gives Pr(an outage of length P of the link makes it suspect). REQUIRES: 0 < eta
/// <= timeout.
inline double false_suspicion_from_pause(const DelayLaw& pause, double eta, double timeout,
                                  AfterPause after) {
  FLATLINE_CHECK(eta > 0 && timeout >= eta, "a timeout is at least one interval");
  const double longest = after == AfterPause::sends_at_once
                             ? timeout
                             : static_cast<double>(floor_with_ties(timeout / eta)) * eta;
  return integrate([&](double y) { return pause.sf(y); }, longest - eta, longest,
                   pause.landmarks()) /
         eta;
}

}  // namespace flatline::oracle
