#pragma once
// How often to send heartbeats, and how long to wait for each, to reach a required quality: the
// configuration procedures of Chen, Toueg and Aguilera, "On the quality of service of failure
// detectors", IEEE Transactions on Computers 51(5), May 2002, 561-580. Seconds throughout; letters
// are the paper's. Its detectors: NFD-S needs synchronized clocks, NFD-U knows when heartbeats are
// expected to arrive, NFD-E estimates that.

#include <optional>

#include "oracle/delay_law.hpp"

namespace flatline::oracle {

/// What a user asks of a failure detector. Every function here REQUIRES all three > 0.
struct QosRequirement {
  double detection_time = 0;      ///< T_D^U: from a crash to its detection, at most.
  double mistake_recurrence = 0;  ///< T_MR^L: between two false alarms, on average at least.
  double mistake_duration = 0;    ///< T_M^U: how long one lasts, on average at most.
};

/// What to set: the longest interval with which the procedure can promise the requirement.
struct ChenSetting {
  double interval = 0;  ///< eta: between two heartbeats.
  /// The detection time less the interval. So long a heartbeat is waited for: from when it is sent
  /// (delta of NFD-S), or from when it is expected (alpha of NFD-U and NFD-E).
  double shift = 0;
};

/// Procedure A: NFD-S where the law of delays is known. Empty if no interval will do; those below a
/// 2000th of the detection time are not tried. `loss` is the share of heartbeats that are lost.
/// REQUIRES: 0 <= loss < 1.
std::optional<ChenSetting> configure_nfd_s(const QosRequirement& requirement, const DelayLaw& law,
                                           double loss);

/// Mean and variance of the delays, all that is known of them.
struct DelayMoments {
  double mean = 0;      ///< E(D), seconds.
  double variance = 0;  ///< V(D), square seconds.
};

/// Procedure B: NFD-S where only loss, mean and variance are known. It prepares for the worst law
/// that has them (one-sided Chebyshev inequality). Empty also if the detection time is not above
/// the mean delay. REQUIRES: 0 <= loss < 1, mean and variance >= 0.
std::optional<ChenSetting> configure_nfd_s(const QosRequirement& requirement,
                                           const DelayMoments& delay, double loss);

/// Procedure C: NFD-U and NFD-E where only loss and variance are known. The mean delay is not, and
/// comes on top of the detection time asked for. REQUIRES: 0 <= loss < 1, variance >= 0.
std::optional<ChenSetting> configure_nfd_e(const QosRequirement& requirement, double variance,
                                           double loss);

}  // namespace flatline::oracle
