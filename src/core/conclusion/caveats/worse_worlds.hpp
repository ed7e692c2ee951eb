#pragma once
// Tries the choice in worlds whose faults are worse: its margins, and the faint line of a chart.

#include <vector>

#include "conclusion/conclusion.hpp"
#include "conclusion/trials/findings.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// Each trial of a margin simulates every condition.
inline constexpr std::size_t kMostConditionsOfMargins = 4;

/// The margins come first, and leave a fixed part of the budget to the faint line.
Margins margins_of(const Conclusion& conclusion, const Question& question, Findings& findings,
                   const sweep::Control& control);

/// The worlds of the choice, each with it as its only cell. Of many conditions only some are taken,
/// and the worst comes first. Empty without a choice, for a replay, and if the plan lacks a cell.
std::vector<sweep::World> worlds_of_choice(const Decision& decision);

/// Whether the only setting of a world gets no margins, because each trial would cost too much.
bool is_too_costly(const sweep::World& world);

/// A setting that stands in for the choice before that is known.
sweep::World middle_setting(const sweep::Plan& plan);

/// The work that the margins and the faint line share.
double side_budget_ns(const sweep::Plan& plan);

}  // namespace flatline::conclusion
