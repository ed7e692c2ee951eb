#pragma once
// An upper bound for the false alarms of a link on which every heartbeat fares by itself.

#include <optional>

#include "flatline/scenario/scenario.hpp"

namespace flatline::study {

/// False alarms a month of one pair, at most, of a detector that bears a silence of `silence`
/// seconds. Nothing if heartbeats depend on one another there, or if something happens that no
/// formula covers.
class AnalyticBound {
 public:
  explicit AnalyticBound(const scenario::Scenario& scenario);

  [[nodiscard]] std::optional<double> monthly(double silence) const;
  /// Pr(what is left of that silence after a trouble of `longest` seconds comes from heartbeats
  /// that are lost or late before and after it).
  [[nodiscard]] std::optional<double> beside(double silence, double longest) const;
  /// Whether members judge each other there and hear everything in time, so that they suspect
  /// nobody. Alarms that are seen come from crashes, of which there are far more than in reality.
  [[nodiscard]] bool is_silent() const { return is_silent_; }

 private:
  /// Pr(no heartbeat arrives for so long after one that did).
  [[nodiscard]] std::optional<double> chance(double silence) const;
  /// Pr(a heartbeat that is not lost takes longer).
  [[nodiscard]] double later_than(double seconds) const;

  std::vector<std::pair<double, random::Sampler>> delays_;  ///< Weight, law.
  double loss_ = 0, interval_s_ = 0, longest_pause_s_ = 0;
  double reconnect_s_ = 0;  // by which any pause may be longer
  bool applies_ = false, is_silent_ = false;
};

/// By how much the time to connect again may lengthen a pause, up to an hour.
Duration longest_reconnect(const world::Model& model);

}  // namespace flatline::study
