#pragma once
// Forecasts the work of a conclusion, for the progress line and for --dry-run.

#include "sweep/plan.hpp"

namespace flatline::conclusion {

/// About how many nanoseconds of a core with 2 GHz each step of a conclusion will take. The choice
/// is not known yet, so a setting from the middle of the plan stands in for it.
struct PlannedConclusion {
  double choice = 0;   ///< Its headroom, its groups and its incidents.
  double curves = 0;   ///< Its curves, and the values that are not listed.
  double margins = 0;  ///< Its margins, and the faint line of its headroom.

  [[nodiscard]] double all() const { return choice + curves + margins; }
};

PlannedConclusion planned_conclusion(const sweep::Plan& plan, bool has_margins);

}  // namespace flatline::conclusion
