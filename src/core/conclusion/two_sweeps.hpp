#pragma once
// Holds a sweep against an earlier one: what was edited, and whether a choice holds in both.

#include <optional>
#include <string>

#include "conclusion/doubts.hpp"
#include "report/text/conclusion_words.hpp"

namespace flatline::study {

/// What the screen of `now` says about the sweep in `folder`. Empty if that cannot be read.
std::optional<report::Earlier> earlier_sweep(const std::string& folder,
                                             const report::Conclusion& now, const Effort& effort);

/// The opening sentences and the table with which `compare` shows two folders. Empty unless both
/// hold a sweep that has chosen among several settings. Throws Failure.
std::optional<report::ChartPage> compare_sweeps(const std::string& a, const std::string& b,
                                                const Effort& effort);

}  // namespace flatline::study
