#pragma once
// Builds the detector settings that `watch` tries on a live log, named as the user typed them.

#include <string>
#include <utility>
#include <vector>

#include "recordings/replay.hpp"

namespace flatline::study {

struct WatchedCandidate {
  std::string detector;
  std::vector<std::pair<std::string, std::string>> settings;
};

struct WatchedCandidates {
  std::vector<sim::JudgedSetting> settings;
  /// One for each of sim::rows_of(settings). The row for `dead_after` has "state": "dead".
  std::vector<WatchedCandidate> rows;
  Duration interval{};  ///< The senders' interval; 0 if the user gave none.
};

/// Throws Failure(kUsage).
WatchedCandidates candidates_of(ReplayRequest request);

}  // namespace flatline::study
