#pragma once
// The ratio of B's false alarms to A's, with its confidence interval.

#include "evidence/compare_side.hpp"
#include "qos/contrast.hpp"

namespace flatline::study {

/// The comparison is paired if both sides met the same faults, and unpaired otherwise.
qos::RateRatio alarms_of(const Side& a, const SideRow& row_a, const Side& b, const SideRow& row_b,
                         double level);

}  // namespace flatline::study
