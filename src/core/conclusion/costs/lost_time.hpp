#pragma once
// The time that a setting loses to false alarms and undetected crashes.

#include <cmath>
#include <string>
#include <vector>

#include "base/units.hpp"
#include "conclusion/choice/robustness.hpp"

namespace flatline::conclusion {

/// Unless the user says otherwise, the choice by costs has this headroom.
inline constexpr double kHeadroomOfCosts = 1.2;

/// Shares of the time of a node, or of the cluster. They are absent without costs.
struct LostTime {
  double to_crashes = kAbsent;
  double to_alarms = kAbsent;
  /// The part of `to_alarms` that is only an upper bound, because no false alarm was seen.
  double unseen = 0;
  double with_headroom = kAbsent;  ///< Of both. Only settings that might win are tried.

  [[nodiscard]] double all() const { return to_crashes + to_alarms; }
  /// Whether all() may be notably too high.
  [[nodiscard]] bool is_bound() const { return unseen > 0.05 * all(); }
};

/// Of one setting under two conditions.
inline LostTime worse_of(const LostTime& a, const LostTime& b) {
  LostTime out = std::isnan(b.all()) || b.all() > a.all() ? b : a;
  const bool has_both = !std::isnan(a.with_headroom) && !std::isnan(b.with_headroom);
  out.with_headroom = has_both ? std::fmax(a.with_headroom, b.with_headroom) : kAbsent;
  return out;
}

/// What the lost times of a decision rest on.
struct Weighing {
  double false_alarm_s = 0;
  bool is_of_cluster = false;
  double crashes = 0;  ///< Per second: of a node, or those that stop the cluster.
  Headroom headroom = {};
  /// Faults that strike several nodes at once, but each of whose alarms counts as a restart.
  std::vector<std::string> counted_singly = {};

  /// Whether the choice goes by LostTime::with_headroom.
  [[nodiscard]] bool has_headroom() const {
    return headroom.asked > 1 && headroom.has_faults && headroom.obstacle.empty();
  }
};

}  // namespace flatline::conclusion
