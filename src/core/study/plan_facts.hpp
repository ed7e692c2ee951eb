// Builds the input of a report from a sweep's result rows and the plan that produced them.
#pragma once

#include <optional>
#include <string>

#include "report/grid/grid.hpp"
#include "sweep/plan.hpp"

namespace flatline::study {

/// REQUIRES: make_plan() made the plan, and the manifest is that of its simulation.
report::GridInput input_of(const sweep::Plan& plan, const results::Manifest& manifest,
                           report::TableLots cells);

/// The same for a results folder. Without a plan, for a replay and for an earlier edition, the
/// report's adapter supplies the facts. Throws Failure.
report::GridInput input_of(const std::string& folder, const sweep::Plan* plan);

/// Empty for a replay, and if the folder's scenario was changed or needs a plug-in. `doubts` gets a
/// sentence on that cause, and one if the table was changed. A command has to print them.
std::optional<sweep::Plan> plan_in(const std::string& folder,
                                   std::vector<std::string>* doubts = nullptr);

}  // namespace flatline::study
