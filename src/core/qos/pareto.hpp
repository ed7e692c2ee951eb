#pragma once
// Two costs against each other: which choices no other one beats.

#include <span>
#include <vector>

namespace flatline::qos {

struct CostPair {
  double first = 0;
  double second = 0;
};

/// Marks the points that no other point beats: none has both coordinates at most as large and one
/// smaller. Of equal points the first stays. NaN coordinates are never on the front.
std::vector<bool> pareto_front(std::span<const CostPair> points);

}  // namespace flatline::qos
