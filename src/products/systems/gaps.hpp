#pragma once
// Gaps in coverage are times in which one node loses its network, like a phone in a tunnel.

#include "systems/system.hpp"

namespace flatline::systems {

/// Whether the user has set how often gaps occur or how long they last. None is assumed otherwise.
inline bool has_gaps(const System& system) {
  return system.is_given("partition_every") || system.is_given("partition_length");
}

}  // namespace flatline::systems
