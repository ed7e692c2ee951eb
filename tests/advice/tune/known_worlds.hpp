#pragma once
// Defines test scenarios ("worlds") for `tune` whose right timeout follows from formulas.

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

  /// False alarms per node and month. The rates of the faults add up, because faults hardly ever
  /// overlap. A heartbeat that is due exactly at its deadline is late, as any jitter would make it.
  [[nodiscard]] double monthly(double timeout) const;
  /// The limit on that rate.
  [[nodiscard]] double allowed() const;
  /// The shortest timeout that keeps to it.
  [[nodiscard]] double best_timeout() const;
  /// Whether some timeout keeps to all that is asked.
  [[nodiscard]] bool can_be_met() const;
  /// The text of the scenario file.
  [[nodiscard]] std::string scenario() const;
};

/// Every fourth world has another kind of fault, so those worlds are a sample of all.
const std::vector<World>& worlds();

}  // namespace flatline::study::known
