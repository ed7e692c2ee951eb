#pragma once
// Questions to `tune` whose right answer follows from formulas.

#include <string>
#include <vector>

#include "known_troubles.hpp"

namespace flatline::study::known {

struct World {
  std::string name;
  int nodes = 1;
  double interval = 1;  ///< Seconds between two heartbeats of a node.
  Link link;
  std::vector<KnownFault> troubles;
  std::string at_most = {};           ///< False alarms, as --at-most takes them.
  std::vector<double> timeouts = {};  ///< To choose from; empty: any.
  double within = 0;                  ///< Seconds in which crashes shall be noticed; 0: not asked.

  /// False alarms of one node in a month: those of all troubles together, since they hardly ever
  /// meet. A heartbeat that comes exactly at its deadline is late: the least spread of delays makes
  /// it so.
  [[nodiscard]] double monthly(double timeout) const;
  /// What is allowed of them.
  [[nodiscard]] double allowed() const;
  /// The shortest timeout that keeps to it.
  [[nodiscard]] double best_timeout() const;
  /// Whether some timeout keeps to all that is asked.
  [[nodiscard]] bool can_be_met() const;
  /// As a file has it.
  [[nodiscard]] std::string scenario() const;
};

/// Every fourth one has another kind of trouble: together they are a sample of all.
const std::vector<World>& worlds();

}  // namespace flatline::study::known
