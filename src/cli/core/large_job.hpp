#pragma once
// Warns the user before a job takes minutes or gigabytes, and refuses one that cannot fit memory.

#include <string>

#include "cli/core/view.hpp"
#include "loading/loading.hpp"
#include "sweep/execute.hpp"
#include "sweep/work_size.hpp"

namespace flatline::cli {

/// Points to "sample_nodes" for a plan that takes so many seconds of one core. Empty if that is
/// short, or if a sample is refused or would save little.
std::string fleet_hint(const loading::LoadedScenario& loaded, const sweep::Plan& plan,
                       double seconds);

/// Sentences on the memory and the disk that a plan needs, if that is much. They also say if its
/// time could not be measured. Empty if there is nothing to say.
std::string size_sentences(const sweep::Plan& plan, const sweep::WorkSize& size);

/// Says so if the axes have so many combinations that even their plan takes seconds.
void remark_on_large_grid(const scenario::Scenario& scenario);

/// Throws Failure if one simulation surely needs more memory than this process can get.
void require_memory(const sweep::WorkSize& size);

/// For a command that simulates the plan in its own way: requires the memory, and prints what one
/// large run takes.
void forecast_run(const sweep::Plan& plan, bool quiet);

/// Prints the cost of a large job. That takes about a second at most, and no time for a small one.
void remark_on_large_job(const loading::LoadedScenario& loaded, const sweep::Plan& plan,
                         const sweep::WorkSize& size, sweep::Engine engine, const View& view);

}  // namespace flatline::cli
