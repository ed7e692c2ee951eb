#pragma once
// Lets a caller decide the fate of messages ("steer" them) where any member may send to any other.
// Most such pairs have no Link, so the network asks this object about each message instead.

#include <optional>

#include "world/steering.hpp"

namespace flatline::world {

class MessageSteering : public Steering {
 public:
  /// If not, transmit() and partner() are never called.
  [[nodiscard]] virtual bool steers_messages() const = 0;
  /// Decides a message that is not cut off. An empty result leaves the decision to the network.
  virtual std::optional<Transmission> transmit(NodeId from, NodeId to, SimInstant at) = 0;
  /// The receiver of a message that a timer of `from` has addressed to `to`.
  virtual NodeId partner(NodeId from, NodeId to, SimInstant at) = 0;

  /// The member whose timer began the exchange of the current message. The engine sets it.
  NodeId initiator{};
};

}  // namespace flatline::world
