#pragma once
// Marks the rates in a table that rest on very few false alarms.

#include <string>

#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {

/// Whether the rate is counted, and its interval is as wide as that of four independent events.
inline bool is_rough(const MeasuredSetting& point) {
  constexpr double kWidest = 2.5;
  return point.rate.has_mean() && !point.is_estimated && !point.always_suspects &&
         !(point.rate.hi <= kWidest * point.rate.mean);
}

inline std::string marked_rate_cell(const Grid& grid, const MeasuredSetting& point) {
  return (is_rough(point) ? "~" : "") + rate_cell(grid, point);
}

inline std::string rough_rate_note(const Grid& grid) {
  return "A rate with ~ is rough, because the run saw few independent " + alarm_word(grid) + "s.";
}

}  // namespace flatline::report
