#pragma once
// Rare trouble, counted by what one occurrence of it does. How often it strikes is known from the
// scenario, so only its effect has to be simulated: in many short worlds with one occurrence each.

#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::study {

/// What decides how a scenario is taken apart.
struct SplitOptions {
  double node_seconds = 0;  ///< Simulated of everything that is frequent, over all watched nodes.
  double rarest = 1e-3;     ///< False alarms a month of one node: what is rarer does not matter.
  Duration shortest{};      ///< No shorter trouble makes a false alarm by itself.
  Duration patience{};      ///< So long after its end an occurrence may still make one.
  Duration phases{};        ///< An occurrence begins at a random moment of so long a time.
  Duration warm_up{};       ///< What detectors need before it.
  int strikes = 50;         ///< To be simulated of each kind and length.
  int bands = 10;           ///< Into which lengths are cut, at most.
};

/// Short worlds in which each node that a trouble strikes is struck once.
struct Occurrence {
  scenario::Scenario scenario;
  Duration warm_up{};
  double monthly = 0;       ///< How often a month each of these worlds comes true.
  bool is_shared = false;   ///< It strikes all who are watched at once.
  Duration longest{};       ///< That it lasts.
  std::size_t kind = 0;     ///< The same for all lengths of one trouble, which ascend.
  std::size_t trouble = 0;  ///< Its place in troubles_of().
};

/// A scenario taken apart.
struct SplitScenario {
  scenario::Scenario calm;  ///< All that is frequent.
  std::vector<Occurrence> rare;
};

/// The law of an occurrence that begins at a random moment.
random::Distribution any_time_between(Duration from, Duration to);

/// How many of so many members are struck in one world.
std::size_t at_once_among(std::size_t members);

/// How many worlds an interval needs: of many members fewer, for more happens in each.
std::uint32_t worlds_at_least(const scenario::Scenario& scenario);

/// Takes out of a scenario what strikes so rarely that `scope.node_seconds` would hardly see it:
/// pauses, partitions, hold-ups, overload and bursts of loss. The sum of false alarms over the
/// parts is that of the whole. Of a team one member is struck for all.
SplitScenario parts_of(const scenario::Scenario& scenario, const SplitOptions& scope);

}  // namespace flatline::study
