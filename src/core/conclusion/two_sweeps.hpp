#pragma once
// Holds a sweep against an earlier one, so that a view can say whether a choice holds in both.

#include <optional>
#include <string>
#include <vector>

#include "conclusion/conclusion.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// For each of these settings of the sweep `from`, the same one in `in`, whose axes may differ.
std::vector<std::optional<MeasuredSetting>> same_settings(
    const Conclusion& from, const Conclusion& in, const std::deque<MeasuredSetting>& settings);

/// The sweep in a folder, with the choice of its page. Empty if it cannot be read.
std::optional<Conclusion> earlier_sweep(const std::string& folder, const sweep::Control& control);

struct TwoSweeps {
  Conclusion own_a;  ///< By its own targets.
  Conclusion a;      ///< By those of `b`, with the same choice.
  Conclusion b;
};

/// Empty unless both folders hold a sweep that has chosen among several settings. Throws Failure.
std::optional<TwoSweeps> two_sweeps(const std::string& a, const std::string& b,
                                    const sweep::Control& control);

}  // namespace flatline::conclusion
