#pragma once
// Tests how robust the setting is that a sweep recommends: whether the setting tolerates worse
// faults (headroom), which group of nodes fares worst, and which faults hit many nodes at once.

#include <optional>

#include "conclusion/doubts.hpp"

namespace flatline::study {

/// The cell of a setting under each condition.
std::vector<std::size_t> cells_of_setting(const report::Grid& grid,
                                          const report::GridPoint& setting);

/// Adds the target of at most one false alarm a month if `judging` has no targets.
Judging with_usual_limit(Judging judging);

/// Moves the choice to a setting with the headroom of `judging`, and adds its groups and incidents.
/// `plan` is null if the scenario of the results cannot be simulated again.
void add_robustness(report::Conclusion& conclusion, const sweep::Plan* plan, const Judging& judging,
                    const Effort& effort);

/// Whether today's simulation of the plan gives the rows of the conclusion.
bool can_be_rerun(const report::Conclusion& conclusion, const sweep::Plan& plan);

/// Adds the faint line of a worse world if the effort has findings.
void add_worse_line(report::Conclusion& conclusion, const sweep::Plan& plan, const Effort& effort);

/// How many heartbeats in a row the world's only cell can miss without a false alarm in `state`.
/// The next heartbeat may be as late as jitter and 99 % of the delays make it. Empty unless nodes
/// push their heartbeats over UDP to a fixed timeout.
std::optional<std::int64_t> lost_in_a_row(const sweep::World& world, const std::string& state);

}  // namespace flatline::study
