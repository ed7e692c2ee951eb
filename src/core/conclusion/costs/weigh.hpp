#pragma once
// Gives settings their lost time, by which choose() then takes one.

#include "conclusion/choice/decision.hpp"
#include "conclusion/trials/findings.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// For the points of the grid. It also sets Decision::weighing. REQUIRES: the question has costs
/// and a scenario. Throws Failure(kUsage) if they do not fit it.
void weigh_settings(Decision& decision, const Question& question, Findings& findings,
                    const sweep::Control& control);

/// For a current setting that no axis lists. REQUIRES: it is measured, and the others are weighed.
void weigh_unlisted(Decision& decision, const Question& question, const sweep::Control& control);

}  // namespace flatline::conclusion
