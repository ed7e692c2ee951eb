#pragma once
// What each way of watching costs a cluster, by its size: simulated, computed, and as it is often
// quoted.

#include "report/answer.hpp"

namespace flatline::study {

/// Simulates every way at sizes from 10 to 10,000 members, where that is no more than a million
/// messages a second.
report::Answer explain_costs();

}  // namespace flatline::study
