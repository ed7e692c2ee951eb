#pragma once
// Headroom, groups and incidents for the choice in a grid.

#include <optional>

#include "conclusion/doubts.hpp"

namespace flatline::study {

/// Without targets, the choice is the fastest setting that keeps one false alarm a month.
Judging with_usual_limit(Judging judging);

/// Moves the choice to a setting with the headroom of `judging`, and sets Conclusion::robustness.
/// `plan` is null if the rows have none.
void add_robustness(report::Conclusion& conclusion, const sweep::Plan* plan, const Judging& judging,
                    const Effort& effort);

/// How many heartbeats in a row the world's only cell can miss without a false alarm in `state`.
/// The next heartbeat may be as late as jitter and 99 % of the delays make it. Empty unless nodes
/// push their heartbeats over UDP to a fixed timeout.
std::optional<std::int64_t> lost_in_a_row(const sweep::World& world, const std::string& state);

}  // namespace flatline::study
