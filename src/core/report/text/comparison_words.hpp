#pragma once
// Says in one sentence how the detectors of a sweep compare.

#include <string>

#include "report/terms.hpp"

namespace flatline::report {

/// "At equal detection time, phi is no better than a fixed timeout here." Empty with a single
/// detector, or before the conclusion has its lines.
std::string comparison_sentence(const Conclusion& conclusion);

}  // namespace flatline::report
