#pragma once
// How many false alarms B makes for each of A, and what of that is chance.

#include "evidence/compare_side.hpp"
#include "flatline/qos/contrast.hpp"

namespace flatline::study {

/// From what both met together, if they did; else from the troubles that each met by itself.
qos::RateRatio alarms_of(const Side& a, const SideRow& row_a, const Side& b, const SideRow& row_b,
                         double level);

}  // namespace flatline::study
