#pragma once
// Simulates one monitor that polls one node over TCP. Such a pair needs no protocol code on either
// node, so both engines drive it directly. They report faults to the PairAccount, and the pair
// reads its own copy of them.

#include <memory>

#include "sim/stage.hpp"

namespace flatline::sim {

class AskingPair {
 public:
  virtual ~AskingPair() = default;

  /// The instant of the pair's next event.
  [[nodiscard]] virtual SimInstant next() const = 0;
  /// Does all that happens before `until`. REQUIRES: the account knows all faults before `until`,
  /// and none of them lies after next().
  virtual void run_until(SimInstant until) = 0;
  /// Gives the same result as run_until(), but faster: an exchange that meets no fault takes one
  /// step, unless there is a listener.
  virtual void hurry_until(SimInstant until) = 0;
  virtual void report_to(Listener* listener) = 0;
  /// Adds the measured messages.
  virtual void count_into(qos::Tally& tally) const = 0;
};

/// `listener` may be null. REQUIRES: pings_over_connections(), and all outlive the result.
std::unique_ptr<AskingPair> open_asking_pair(Stage& stage, NodeId node, NodeId monitor,
                                             PairAccount& account, Listener* listener);

}  // namespace flatline::sim
