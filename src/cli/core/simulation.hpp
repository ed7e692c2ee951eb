#pragma once
// What every command that simulates takes: seed, threads, engine, settings, plug-ins.

#include <boost/program_options.hpp>
#include <string>
#include <vector>

#include "cli/core/output.hpp"
#include "cli/core/plugins.hpp"
#include "loading/loading.hpp"
#include "sweep/execute.hpp"

namespace flatline::cli {

using loading::LoadedScenario;
using loading::Overrides;

struct Simulation {
  Overrides overrides;  ///< Seed and settings.
  std::string engine;   ///< "auto", "event" or "stream"
  unsigned jobs = 1;
  std::vector<LoadedPlugin> plugins;
};

/// How many threads there are unless --jobs says otherwise.
unsigned all_cores();
/// What --jobs says, or all_cores(). Throws Failure(kUsage).
unsigned jobs_of(const boost::program_options::variables_map& values);

/// Adds --seed, --jobs and --engine.
void add_simulation_options(boost::program_options::options_description& options);
/// Adds --set.
void add_set_option(boost::program_options::options_description& options);

/// What a product makes of its settings, to stderr.
void print_remarks(const LoadedScenario& loaded);
/// Says which of the settings in `set` an axis of the sweep overrules.
void remark_on_swept(const LoadedScenario& loaded, const std::vector<std::string>& set);
/// The remark on one --set. Empty if no axis overrules it.
std::string overruled_remark(const scenario::Document& document,
                             const std::vector<scenario::Axis>& axes, const std::string& set);

/// What they say, --plugin included, which it loads. Throws Failure(kUsage).
Simulation simulation_of(const boost::program_options::variables_map& values);

/// How a study simulates: with these threads, ended by signals, reporting to `meter`.
sweep::ExecuteOptions execute_options(const Simulation& simulation, sweep::Engine engine,
                                      ProgressMeter& meter);

/// The engine asked for, or the one that suits the plan.
sweep::Engine engine_of(const Simulation& simulation, const sweep::Plan& plan);

void add_jobs_option(boost::program_options::options_description& options);

}  // namespace flatline::cli
