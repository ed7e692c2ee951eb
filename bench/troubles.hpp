#pragma once
// The kinds of trouble that benchmarks add to H1, one at a time.

#include <functional>
#include <vector>

#include "flatline/random/stream.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::bench {

struct TroubleCase {
  const char* name;
  bool has_calm;  ///< The stream engine can skip the time between two occurrences.
  std::function<void(scenario::Scenario&)> add;
  bool wall_clock = false;  ///< Only a detector that reads the wall clock is affected.
};

/// All cases. A recurring trouble strikes each node or link once in `every`, on average.
std::vector<TroubleCase> troubles(Duration every);

}  // namespace flatline::bench
