// Commands that only tell: validate, schema, version.

#include <iostream>

#include "base/open_input.hpp"
#include "build_info.hpp"
#include "cli/core/command.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "loading/add_ons.hpp"
#include "results/store.hpp"
#include "results/version.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

int validate_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("resolved", "print the scenario with every default written out");
  options.add_options()("set", takes_many("KEY=VALUE"), "change a setting, as for run; repeatable");
  options.add_options()("quiet,q", "no messages");
  add_plugin_option(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"scenario"}, values)) return kOk;
  Overrides overrides;
  overrides.set = texts_of(values, "set");
  overrides.may_lack_waits = true;
  const std::string path = required(values, "scenario", command);
  load_plugins(values);
  const LoadedScenario loaded = loading::add_on::load(path, overrides);
  const sweep::Plan plan = loading::plan_of(loaded, true);
  if (values.contains("resolved")) print_as("json", plan.resolved);
  if (!values.contains("quiet")) {
    print_remarks(loaded);
    print_status(path + " is valid: " + std::to_string(plan.worlds.size()) +
                 (plan.worlds.size() == 1 ? " simulation, " : " simulations, ") +
                 std::to_string(plan.cells) +
                 (plan.cells == 1 ? " combination, " : " combinations, ") +
                 std::to_string(plan.rows) + (plan.rows == 1 ? " row" : " rows"));
  }
  return kOk;
}

int schema_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_plugin_option(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {}, values)) return kOk;
  load_plugins(values);
  std::cout << scenario::schema_json();
  return kOk;
}

int version_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("cite", "also print an entry for BibTeX");
  options.add_options()("licences", "also print the licences of the libraries in the program");
  po::variables_map values;
  if (!parse(command, arguments, options, {}, values)) return kOk;
  std::cout << "flatline " << FLATLINE_VERSION << "\ncompiler " << FLATLINE_COMPILER
            << "\nbuild type " << FLATLINE_BUILD_TYPE << "\ncommit " << results::commit() << "\n";
  if (values.contains("cite")) std::cout << "\n" << results::citation();
  if (values.contains("licences")) {
    std::cout << "\n"
              << value_or_fail(results::read_file(std::string(kBuiltIn) + "notices.txt"),
                               kInputOutput);
  }
  return kOk;
}

}  // namespace

const Command commands::validate{
    "validate", "check a scenario file without running it", "validate SCENARIO [options]",
    "  flatline validate scenario.json\n  flatline validate --resolved scenario.json\n",
    validate_command};

const Command commands::schema{"schema", "print the JSON Schema of scenario files",
                               "schema [options]", "", schema_command};

const Command commands::version{
    "version", "print the version, how it was built, and how to cite it", "version [options]",
    "  flatline version --cite\n", version_command};

}  // namespace flatline::cli
