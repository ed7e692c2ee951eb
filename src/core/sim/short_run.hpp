#pragma once
// Simulates a whole cluster step by step: the caller advances time, crashes nodes and ends the run.

#include <memory>
#include <optional>
#include <vector>

#include "flatline/sim/run.hpp"

namespace flatline::sim {

/// A team takes back a false alarm within this time after a fault, unless it has split for good.
Duration time_to_recover(const scenario::Scenario& scenario);

class ShortRun {
 public:
  /// `number` selects the random streams, and `steering` may be null. REQUIRES: needs_events(), and
  /// the arguments outlive this.
  ShortRun(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
           std::uint32_t number, world::Steering* steering);
  ~ShortRun();

  void run_until(SimInstant until);
  /// The node crashes now. Only a crash that `is_timed` adds to a team's detection times.
  /// REQUIRES: is_up().
  void crash(NodeId node, bool is_timed = true);
  /// REQUIRES: crash() has taken the node down.
  void restart(NodeId node);
  /// The script has left out this much time just before `at`. Detection times include it.
  /// REQUIRES: a team.
  void skip(SimInstant at, Duration time);
  /// Detectors with a window of gaps forget all that came since the first call. REQUIRES: no clock
  /// is wrong.
  void forget_since_first_call();
  /// Ends the run now. Call it once.
  qos::Tally finish();

  // The current state of a team. Without a team, nobody leads, is down or is detected here.
  [[nodiscard]] std::optional<NodeId> leader() const;
  [[nodiscard]] bool is_up(NodeId node) const;
  /// Whether all members are at work and trusted, and follow one leader if the team has leaders.
  /// With `of_those_up`, members may be down.
  [[nodiscard]] bool is_settled(bool of_those_up = false) const;
  /// Whether the crashed node has reached this state, in the eyes of all who must agree for it.
  [[nodiscard]] bool is_detected(NodeId node, State state) const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace flatline::sim
