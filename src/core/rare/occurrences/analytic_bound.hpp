#pragma once
// An upper bound on the false alarms of a link whose heartbeats are independent.

#include <optional>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// Bounds for a detector that tolerates `silence` seconds. There is no bound if heartbeats depend
/// on each other, or if no formula covers one of the faults.
class AnalyticBound {
 public:
  explicit AnalyticBound(const scenario::Scenario& scenario);

  [[nodiscard]] std::optional<double> monthly(double silence) const;
  /// The chance that lost or late heartbeats around a fault of `longest` seconds stretch it to
  /// `silence`.
  [[nodiscard]] std::optional<double> beside(double silence, double longest) const;
  /// Whether this is a team whose members hear everything in time, and so suspect nobody. Any
  /// simulated false alarm then comes from crashes, which are far more frequent than in reality.
  [[nodiscard]] bool is_silent() const { return is_silent_; }

 private:
  /// Pr(no heartbeat arrives for so long after one that did).
  [[nodiscard]] std::optional<double> chance(double silence) const;
  /// Pr(a heartbeat that is not lost takes longer).
  [[nodiscard]] double later_than(double seconds) const;

  std::vector<std::pair<double, random::Sampler>> delays_;  ///< Weight and distribution.
  double loss_ = 0, interval_s_ = 0, longest_pause_s_ = 0;
  double reconnect_s_ = 0;  // by which any pause may be longer
  bool applies_ = false, is_silent_ = false;
};

/// By how much the time to connect again may lengthen a pause, up to an hour.
Duration longest_reconnect(const world::Model& model);

}  // namespace flatline::rare
