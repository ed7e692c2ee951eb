#pragma once
// "Is B worse than A?", for two settings, two networks, or two builds of one scenario.

#include <optional>
#include <string>

#include "report/answer.hpp"
#include "sweep/execute.hpp"

namespace flatline::study {

/// What is compared: a scenario to be simulated, or a folder that holds results.
struct Compared {
  std::string name;                 ///< As it was given: a file or a folder.
  std::optional<sweep::Plan> plan;  ///< Of a scenario: one world.
};

struct CompareRequest {
  Compared a, b;
  bool fail_if_worse = false;   ///< If B makes more false alarms, beyond chance.
  bool fail_if_slower = false;  ///< If B notices crashes later, beyond chance.
  sweep::ExecuteOptions execute;
  /// The least delay that counts as slower; nothing: one in a hundred of what A takes.
  std::optional<Duration> slower_by = {};
};

/// Simulates what is to be simulated, A and B in the same worlds where their seeds agree, and
/// judges them by the state that a cluster acts on. Throws Failure.
report::Answer compare(const CompareRequest& request);

}  // namespace flatline::study
