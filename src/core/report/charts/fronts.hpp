#pragma once
// Charts that compare contenders or conditions in one panel. Each has a line for its front: the
// settings that no other of its own beats in both detection time and false alarms.

#include <string>
#include <vector>

#include "report/charts/curves.hpp"

namespace flatline::report {

struct FrontChart {
  std::string file, heading;
  std::string lead;  ///< The first sentences of the caption.
  Curves curves;
  bool is_slide = false;  ///< Its file has the form of one.
};

/// The chart of the contenders, and then that of the conditions, if there are several of them.
/// REQUIRES: `whole` has the curves of the conclusion's own grid.
std::vector<FrontChart> front_charts_of(const Conclusion& conclusion, const Curves& whole);

}  // namespace flatline::report
