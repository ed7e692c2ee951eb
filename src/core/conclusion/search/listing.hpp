#pragma once
// Writes what the search has found as ordinary axes, with a `where` that gives each line its own
// values.

#include <set>
#include <vector>

#include "conclusion/search/line.hpp"

namespace flatline::conclusion {

/// The settings of one line that the table gets.
struct Listing {
  const Tunable* tunable = nullptr;
  double interval_s = 0;
  double second = kAbsent;  ///< As in SearchLine.
  std::set<double> waits = {};
};

/// The scenario with those axes, which LoadedScenario::chosen names. The user's own axes stay.
/// Throws Failure.
loading::LoadedScenario with_listings(const loading::LoadedScenario& loaded,
                                      const std::vector<Listing>& listings,
                                      std::optional<Duration> duration);

}  // namespace flatline::conclusion
