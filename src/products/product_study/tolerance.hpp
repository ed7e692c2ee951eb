#pragma once
// Which silences of a healthy node a setting survives. The answer needs no assumption on how often
// nodes pause.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "sweep/execute.hpp"
#include "systems/system.hpp"

namespace flatline::study {

enum class Interruption : std::uint8_t {
  stop,  ///< The watched node does nothing for a while.
  cut    ///< The node runs on, but no message reaches it or leaves it.
};

/// The chance of a false alarm, by the length of an interruption that begins at a random moment.
struct Tolerance {
  struct Point {
    double length_s = 0;
    double chance = 0;  ///< The chance that the interrupted node is declared dead.
    /// False alarms of one watched node, if each node that the scenario stops is interrupted once.
    /// It differs from `chance` where a stop of a monitor makes false alarms too.
    double alarms = 0;
  };
  /// Ascending in all three fields, with linear interpolation between them. The first point has no
  /// alarms, and the last applies to all longer interruptions. Empty if no interruption causes an
  /// alarm.
  std::vector<Point> points;

  /// Nodes whose stops have the same effect. A node may play several roles.
  struct Role {
    enum class When : std::uint8_t { always, leading, following };
    std::vector<NodeId> nodes;  ///< Ascending.
    When when = When::always;
    /// `alarms` is the contribution of one stop of one of these nodes.
    std::vector<Point> points = {};
  };
  /// The roles whose alarms add up to those in `points`. The first is that of the watched node.
  std::vector<Role> roles = {};

  /// The longest interruption that makes no false alarm in 99 of 100 cases. Nothing if `points` is
  /// empty.
  [[nodiscard]] std::optional<double> survives_s() const;
  [[nodiscard]] double chance(double length_s) const;

  /// False alarms a month of one watched node, from those faults of the scenario that
  /// remove_stops() takes out. REQUIRES: this is the tolerance of stops, for the same nodes.
  [[nodiscard]] double monthly(const scenario::Scenario& scenario) const;
};

/// Removes the random stops that Tolerance::monthly() covers from the scenario. Crashes, the
/// network and all other faults stay.
void remove_stops(scenario::Scenario& scenario);

/// Simulates the first detector of the scenario, or its protocol, on a quiet network: with the
/// scenario's usual delay, but without losses and faults. `state` is the row that counts; empty:
/// the state that a cluster acts on. The chances do not depend on the scenario's seed, faults or
/// duration. Throws Failure(kInterrupted), or Failure(kInvalid) if there is no such state.
Tolerance tolerance_of(const scenario::Scenario& scenario, const std::string& state,
                       Interruption interruption, const sweep::ExecuteOptions& execute = {});

/// The same for a product with its current settings. The state is that of its verdict.
Tolerance tolerance_of(const systems::System& system, Interruption interruption,
                       const sweep::ExecuteOptions& execute = {});

}  // namespace flatline::study
