#pragma once
// Migrates the tables of earlier editions, and tells which of them have rates that are too low.

#include <cstdint>
#include <optional>
#include <string>

#include "results/store.hpp"
#include "results/table.hpp"
#include "sweep/plan.hpp"

namespace flatline::folders {

inline constexpr const char* kEstimateFile = "estimate.csv";

/// That file, with what today's table has of the count. Empty unless the folder has the estimate of
/// its own, unchanged count. `plan` gets the estimate that such an edition made. Throws Failure.
std::optional<results::Table> migrate_estimate(const std::string& folder,
                                               const results::Manifest& manifest,
                                               std::optional<sweep::Plan>& plan);

/// Whether this edition gave the plan lower rates than today's does.
bool understates(std::uint64_t edition, const sweep::Plan& plan);

/// The groups that were measured apart up to edition 18, in which restarts made no group in a team.
std::vector<std::vector<NodeId>> earlier_groups(const scenario::Scenario& scenario);

}  // namespace flatline::folders
