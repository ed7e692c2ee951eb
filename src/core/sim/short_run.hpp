#pragma once
// Simulates a whole cluster step by step: the caller advances time, crashes nodes and ends the run.

#include <memory>
#include <optional>
#include <vector>

#include "flatline/sim/run.hpp"

namespace flatline::sim {

class ShortRun {
 public:
  /// `number` selects the random streams, and `steering` may be null. REQUIRES: needs_events(), and
  /// the arguments outlive this.
  ShortRun(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
           std::uint32_t number, world::Steering* steering);
  ~ShortRun();

  void run_until(SimInstant until);
  /// The node crashes now, and stays down.
  void crash(NodeId node);
  /// Ends the run now. Call it once.
  qos::Tally finish();

  // The current beliefs of a team. Without a team, nobody leads, is suspected or is detected here.
  [[nodiscard]] std::optional<NodeId> leader() const;
  [[nodiscard]] bool is_anybody_suspected() const;
  /// Whether the crashed node has reached this state, in the eyes of all who must agree for it.
  [[nodiscard]] bool is_detected(NodeId node, State state) const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace flatline::sim
