#pragma once
// Searches the waits and intervals that a scenario does not list, and writes them as its axes. The
// table of those axes then has the setting that the rule `safe` takes, and the curves around it.

#include "loading/loading.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

struct SearchScope {
  bool may_change_interval = true;
  /// Where that is cheap, half and twice the interval get lines too.
  bool has_curves = true;
  /// Otherwise it only guesses the axes, which is enough to forecast their cost.
  bool simulates = true;
};

/// The question is that of `loaded.scenario`. The duration changes only if flatline has chosen it.
/// Throws Failure, also if it is stopped.
loading::LoadedScenario with_searched_axes(const loading::LoadedScenario& loaded,
                                           const SearchScope& scope, const sweep::Control& control);

}  // namespace flatline::conclusion
