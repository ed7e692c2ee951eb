#pragma once
// Says in one sentence how the detectors of a sweep compare.

#include <functional>
#include <string>

#include "report/terms.hpp"

namespace flatline::report {

/// "At equal detection time, phi is no better than a fixed timeout here." Empty with a single
/// detector, or before the conclusion has its lines.
/// `name_of` names a detector in place of the scenario's word for it.
std::string comparison_sentence(const Conclusion& conclusion,
                                const std::function<std::string(std::size_t)>& name_of = {});

}  // namespace flatline::report
