// The kinds of fault, with their names and the causes under which their false alarms are counted.
//
// The table lies here because `report` needs it for stored scenarios, and may not see a world. Code
// that has a world::FaultKind finds its row with scenario::facts_of_kind().
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/qos/cause.hpp"

namespace flatline::qos {

/// A word in its singular and its plural form.
struct Forms {
  const char* one;
  const char* many;
};

struct FaultFacts {
  const char* key;  ///< The key of such a fault in a scenario.
  Forms stored;     ///< The name in tables. Results folders keep it, so it cannot change.
  Forms noun;       ///< The name for people.
  Forms verb;       ///< What a node does or is. Null for a fault between two sides.
  std::array<Cause, 3> first_causes;
  std::size_t cause_count;  ///< It is 0 if every suspicion during the fault is right.

  [[nodiscard]] std::vector<Cause> causes() const {
    return {first_causes.begin(), first_causes.begin() + cause_count};
  }
  /// The causes as the columns mistakes_by_* name them.
  [[nodiscard]] std::vector<std::string> cause_names() const {
    std::vector<std::string> names;
    for (const Cause cause : causes()) names.emplace_back(name_of(cause));
    return names;
  }
};

/// The rows stand in the order in which a report lists the faults of a stored scenario.
// clang-format off
inline constexpr std::array kFaultKinds{
    FaultFacts{"stall", {"stall", "stalls"}, {"pause", "pauses"}, {"pauses", "pause"},
               {Cause::sender_stall, Cause::monitor_stall, Cause::host_stall}, 3},
    FaultFacts{"partition", {"partition", "partitions"}, {"partition", "partitions"}, {},
               {Cause::partition}, 1},
    FaultFacts{"crash", {"crash", "crashes"}, {"crash", "crashes"}, {"crashes", "crash"},
               {Cause::restart}, 1},
    FaultFacts{"hold_up", {"hold-up", "hold-ups"}, {"hold-up", "hold-ups"}, {},
               {Cause::hold_up}, 1},
    FaultFacts{"overload", {"overload", "overloads"}, {"overload", "overloads"},
               {"is overloaded", "are overloaded"}, {Cause::overload}, 1},
    FaultFacts{"route_change", {"route change", "route changes"}, {"route change", "route changes"},
               {}, {Cause::delay}, 1},
    FaultFacts{"clock_step", {"clock step", "clock steps"}, {"clock step", "clock steps"},
               {"has its clock set", "have their clocks set"}, {Cause::clock}, 1},
    FaultFacts{"gray_failure", {"gray failure", "gray failures"}, {"gray failure", "gray failures"},
               {"has a gray failure", "have a gray failure"}, {}, 0}};
// clang-format on

/// The row of a scenario's key, or null if no fault has this key.
constexpr const FaultFacts* fault_with_key(std::string_view key) {
  for (const FaultFacts& facts : kFaultKinds) {
    if (facts.key == key) return &facts;
  }
  return nullptr;
}

}  // namespace flatline::qos
