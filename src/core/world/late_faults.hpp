// Faults whose victims are chosen while a run goes on.
//
// The run is cut into periods, and each period takes its faults from another Truth. An interval of
// no length marks the start of a period, so that nobody asks for its faults long before they begin.
// A link may still look ahead. So such a run can differ from the run with known victims, and only
// serves to guess them.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "flatline/world/timeline.hpp"

namespace flatline::world {

struct LateFaults {
  std::vector<SimInstant> starts;  ///< Of all periods but the first, in ascending order.
  std::function<const Truth&(std::size_t period)> truth_of;
  bool has_crashes = false, has_stalls = false,
       has_partitions = false;  ///< Others stay as they are.

  /// REQUIRES: this outlives `truth` and its timelines.
  void attach_to(Truth& truth) const { truth.late_ = this; }
  /// The intervals that begin in each period, from the timeline that `select` takes of its truth.
  [[nodiscard]] Timeline joined(std::function<Timeline(const Truth&)> select) const;
};

}  // namespace flatline::world
