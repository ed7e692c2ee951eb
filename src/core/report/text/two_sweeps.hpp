#pragma once
// Says what was edited between two sweeps, and whether a choice holds in both.

#include "conclusion/two_sweeps.hpp"
#include "report/text/conclusion_words.hpp"

namespace flatline::report {

/// What the screen of `now` says about an earlier sweep.
Earlier earlier_words(const Conclusion& then, const Conclusion& now);

/// The opening sentences and the table with which `compare` shows two folders.
ChartPage two_sweeps_page(const conclusion::TwoSweeps& sweeps);

}  // namespace flatline::report
