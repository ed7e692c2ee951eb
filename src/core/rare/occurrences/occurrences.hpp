#pragma once
// Estimates rare faults by the effect of one occurrence. The scenario gives their rate, so only the
// effect is simulated, in many short worlds with one occurrence each.

#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// The parameters for splitting a scenario.
struct SplitOptions {
  double node_seconds = 0;  ///< The length of the frequent part, summed over watched nodes.
  double rarest = 1e-3;     ///< False alarms per node and month that are negligible.
  Duration shortest{};      ///< No shorter fault makes a false alarm by itself.
  Duration patience{};      ///< An occurrence may cause a false alarm this long after its end.
  Duration phases{};        ///< An occurrence begins at a random moment within this time.
  Duration warm_up{};       ///< The time that detectors need before an occurrence.
  int strikes = 50;         ///< Occurrences to simulate for each kind and band.
  int bands = 10;           ///< The most bands into which lengths are split.
};

/// Short worlds in which a fault hits each of its targets once.
struct OccurrenceWorlds {
  scenario::Scenario scenario;
  Duration warm_up{};
  double monthly = 0;      ///< How often a month such an occurrence happens.
  bool is_shared = false;  ///< It hits all watched nodes at once.
  Duration longest{};      ///< The longest length in its band.
  std::size_t kind = 0;    ///< Equal for all bands of one fault. The bands ascend.
  std::size_t fault = 0;   ///< An index into random_faults_of().
};

/// A scenario, split into its frequent part and its rare faults.
struct SplitScenario {
  scenario::Scenario calm;  ///< The frequent part.
  std::vector<OccurrenceWorlds> rare;
};

/// A uniform distribution for the start of an occurrence.
random::Distribution any_time_between(Duration from, Duration to);

/// How many of a team's members are hit in one world.
std::size_t at_once_among(std::size_t members);

/// The fewest worlds for a confidence interval. A large team needs fewer, because more happens in
/// each.
std::uint32_t worlds_at_least(const scenario::Scenario& scenario);

/// Splits off the faults that `scope.node_seconds` would hardly show: pauses, partitions, hold-ups,
/// overload and bursts of loss. The false alarms of the parts add up to those of the whole. In a
/// team, a few members stand for all.
SplitScenario split_scenario(const scenario::Scenario& scenario, const SplitOptions& scope);

}  // namespace flatline::rare
