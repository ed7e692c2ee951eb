#pragma once
// Finds the step after a sweep whose settings are all too slow.

#include <optional>

#include "conclusion/conclusion.hpp"
#include "conclusion/trials/findings.hpp"

namespace flatline::conclusion {

/// If every listed setting is too slow, this sweeps shorter intervals and waits in memory. If one
/// of them meets the targets, their axes are the step. REQUIRES: the table has a folder.
std::optional<NextStep> faster_step(const Conclusion& conclusion, const Question& question,
                                    Findings& findings, const sweep::Control& control);

}  // namespace flatline::conclusion
