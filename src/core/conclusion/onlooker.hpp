#pragma once
// What the caller of answer() learns on the way, so that a terminal can show each part at once.

#include <cstdint>
#include <functional>

#include "conclusion/conclusion.hpp"

namespace flatline::conclusion {

/// The steps that take time after the table is measured.
enum class Step : std::uint8_t { crashes, headroom, curves, margins };

struct Onlooker {
  /// A step begins, which takes about this share of the work that is left. May be empty, which
  /// saves the forecast.
  std::function<void(Step step, double share)> on_step = {};
  std::function<void(const MeasuredTable&)> on_table = [](const auto&) {};  ///< The rows are final.
  // Only at Depth::page, and only if the table has its plan:
  std::function<void(const Conclusion&)> on_choice = [](const auto&) {};  ///< The choice is final.
  /// Only the page needs more. It may be called twice.
  std::function<void(const Conclusion&)> on_screen = [](const auto&) {};
};

}  // namespace flatline::conclusion
