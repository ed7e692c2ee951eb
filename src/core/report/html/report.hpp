#pragma once
// The short simulations of single faults that the page of a results folder shows.

#include <cstdint>
#include <string>
#include <vector>

#include "flatline/base/result.hpp"
#include "report/html/page_of_charts.hpp"
#include "report/terms.hpp"

namespace flatline::report {

/// A short simulation of one fault, for a picture beat by beat.
struct Episode {
  enum class Kind : std::uint8_t { partition, crash };
  Kind kind = Kind::crash;
  double at_s = 0, length_s = 0;  ///< Of the fault. A crash has no length.
  double end_s = 0;               ///< Of the simulation.
  bool is_of_scenario = false;  ///< The partition is as long as those of the scenario usually are.
  bool hears_others = false;    ///< Members also learn of each other indirectly.
  std::vector<std::string> labels;  ///< Of the settings in `events`.
  results::Table events;            ///< As timeline.csv has them.
};

/// The settings that episodes should show: the choice, and then a faster one and other detectors
/// at the same interval. Empty if there is no choice, or it has no detection time.
std::vector<MeasuredSetting> episode_settings(const Conclusion& conclusion);

}  // namespace flatline::report
