#pragma once
// What a plan tells about its rows.

#include "conclusion/table/facts.hpp"
#include "results/source.hpp"
#include "sweep/plan.hpp"

namespace flatline::conclusion {

/// What each column sets, and how nodes are watched. REQUIRES: make_plan() made the plan.
Facts facts_of(const sweep::Plan& plan);

/// REQUIRES: the same, and the manifest is that of its simulation.
results::Source source_of(const sweep::Plan& plan, const results::Manifest& manifest);

}  // namespace flatline::conclusion
