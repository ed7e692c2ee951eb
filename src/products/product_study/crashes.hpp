#pragma once
// How soon a product notices a crash on a network without trouble.

#include <map>
#include <string>
#include <vector>

#include "systems/system.hpp"

namespace flatline::study {

/// Seconds from a crash to something that follows.
struct Noticed {
  double mean = 0, p50 = 0, p99 = 0, most = 0;
};

/// How soon each follows a crash.
struct Crashes {
  Noticed verdict;
  std::map<std::string, Noticed> states;  ///< By the rows of the results: "first", "replaced".
};

/// Crashes of a product's nodes on its network without any trouble. `changes`: KEY=VALUE of its
/// scenario.
Crashes crashes_of(const systems::System& system, const std::vector<std::string>& changes = {});

}  // namespace flatline::study
