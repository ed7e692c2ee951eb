#pragma once
// Explains in sentences why each of the other detectors or protocols was not recommended.

#include <vector>

#include "report/text/conclusion_words.hpp"

namespace flatline::report {

/// For each contender that lost: why, or that the choice is too close to call.
std::vector<Remark> contender_remarks(const Conclusion& conclusion);

/// Whether a detector and its protocol's own verdict have equal figures, and the other one is
/// shown.
bool repeats_protocol(const Conclusion& conclusion, const GridPoint& point);

}  // namespace flatline::report
