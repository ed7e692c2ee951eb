#pragma once
// Makes the choice of an answer: by the rows, and then by the worse worlds of --headroom.

#include "conclusion/choice/decision.hpp"
#include "conclusion/trials/findings.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// REQUIRES: the question has judged the grid, which is that of the table.
Decision decide(MeasuredTable table, Grid grid, const Question& question, Findings& findings,
                const sweep::Control& control);

}  // namespace flatline::conclusion
