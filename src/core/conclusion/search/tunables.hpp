#pragma once
// Finds the keys that the search may set, from the marks in the tables of protocols and detectors.

#include <cmath>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/time_units.hpp"
#include "base/units.hpp"
#include "loading/loading.hpp"

namespace flatline::conclusion {

/// The search keeps times in seconds, so that they are numbers like any other wait.
struct TunedKey {
  std::string axis;   ///< The name of its axis.
  std::string place;  ///< Its JSON pointer, in a scenario with one protocol.
  bool is_time = true, is_count = false;
  double own = kAbsent;  ///< The scenario's value, a time in seconds. Absent for "auto".
  std::vector<double> listed =
      {};  ///< The values of the user's axis, if there is one. They ascend.

  /// As --set takes it.
  [[nodiscard]] std::string text(double value) const;
};

/// A detector or a protocol's own verdict, which gets a setting of its own.
struct Tunable {
  /// In the list of alternative protocols. Empty if there is one, or if all make one system.
  std::optional<std::size_t> way;
  scenario::Document alone;  ///< The scenario with this protocol, and without axes.
  std::shared_ptr<const scenario::Scenario> scenario;  ///< What that says.
  std::size_t detector = 0;                            ///< In Scenario::detectors.
  std::optional<TunedKey> wait = {};                   ///< Empty if it has none, as a plug-in.
  std::optional<TunedKey> interval = {};
  /// Another wait that adds to `wait`: that for one answer, or a detector's "dead_after".
  std::optional<TunedKey> second = {};
  bool is_held = false;  ///< The scenario lets the interval follow the wait.

  [[nodiscard]] const scenario::DetectorEntry& entry() const {
    return scenario->detectors[detector];
  }
  [[nodiscard]] double own_interval_s() const { return scenario->push.interval.seconds(); }
  /// Whether the wait is how long one ping may take.
  [[nodiscard]] bool waits_for_answer() const;
  /// Whether one simulation serves many values of the wait.
  [[nodiscard]] bool shares_worlds() const;
};

/// In the order of the scenario, so the current setting belongs to the first.
std::vector<Tunable> tunables_in(const loading::LoadedScenario& loaded, bool is_system);

/// The wait that healthy answers keep on every link, in seconds. This share of messages is later.
double healthy_answer_s(const scenario::Scenario& scenario, double late_share = 1e-3);

}  // namespace flatline::conclusion
