// flatline explain causes.

#include "explain/causes.hpp"

#include "base/shell_path.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/down_to.hpp"
#include "cli/core/large_job.hpp"
#include "cli/core/simulation.hpp"
#include "product_study/load.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr Command kCommand{
    "explain",
    "find the causes of a scenario's false alarms: count them, and switch off each source of "
    "faults and loss",
    "explain causes SCENARIO [options]",
    "  flatline explain causes flapping-causes\n"
    "  flatline explain causes scenario.json --set timeout=5s --html causes.html\n"
    "  flatline explain causes scenario.json --jobs 2 --format csv > causes.csv\n",
    nullptr};  // explain calls it

report::Answer answer_of(const std::string& scenario, const Simulation& simulation, bool quiet) {
  loading::LoadedScenario loaded = study::load(scenario, simulation.overrides);
  count_only(loaded.document, loaded.scenario, "explain causes", quiet);
  const sweep::Plan plan = loading::plan_of(loaded, false);
  forecast_run(plan, quiet);
  ProgressMeter meter(quiet);
  meter.begin("");
  return study::explain_causes(loaded,
                               execute_options(simulation, engine_of(simulation, plan), meter));
}

}  // namespace

int causes_command(const Arguments& arguments) {
  po::options_description options("Options");
  add_simulation_options(options);
  add_set_option(options);
  add_plugin_option(options);
  add_delivery_options(options);
  po::variables_map values;
  if (!parse(kCommand, arguments, options, {"scenario"}, values)) return kOk;
  const std::string scenario = required(values, "scenario", kCommand);
  if (results::read_manifest(scenario).ok())
    fail(kInputOutput,
         scenario +
             " is a results folder; expected a scenario\nfor all causes: flatline explain causes " +
             path_for_shell(scenario + "/scenario.json") +
             "\nfor one false alarm: flatline explain alarm " + path_for_shell(scenario) + " 1");
  const Delivery delivery = delivery_of(values);
  return deliver(answer_of(scenario, simulation_of(values), delivery.quiet), delivery);
}

}  // namespace flatline::cli
