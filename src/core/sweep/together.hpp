#pragma once
// Rounds of simulations that several processes share (Together).

#include <span>
#include <vector>

#include "sweep/execute.hpp"
#include "sweep/portions.hpp"

namespace flatline::sweep {

/// Whether the plans take long enough. All processes find the same.
bool is_worth_sharing(std::span<const Plan> plans);

/// As execute_in_memory. `worlds`: all of the plans. REQUIRES: options.together.
Executed execute_together(std::span<const Plan> plans, const std::vector<Portion>& worlds,
                          const UseTally& use, const ExecuteOptions& options);

}  // namespace flatline::sweep
