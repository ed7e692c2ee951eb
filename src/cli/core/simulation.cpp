#include "cli/core/simulation.hpp"

#include <algorithm>

#include "base/platform.hpp"
#include "base/shell.hpp"
#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/terminal.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/remarks.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kEngines = "auto|event|stream";

}  // namespace

unsigned jobs_of(const po::variables_map& values) {
  if (!values.contains("jobs")) return all_cores();
  const auto jobs = parse_count(values["jobs"].as<std::string>());
  if (!jobs.ok() || jobs.value() < 1 || jobs.value() > 1024) {
    fail(kUsage,
         "--jobs " + values["jobs"].as<std::string>() + " is not a whole number from 1 to 1024");
  }
  return static_cast<unsigned>(jobs.value());
}

unsigned all_cores() {
  return platform::usable_cores();
}

void add_jobs_option(po::options_description& options) {
  options.add_options()("jobs,j", takes("N"),
                        "threads (default: all cores); the result does not depend on it");
}

void add_simulation_options(po::options_description& options) {
  options.add_options()("seed", takes("N"),
                        "seed of all randomness (default: the scenario's, else 1)");
  add_jobs_option(options);
  options.add_options()("engine", takes(kEngines)->default_value("auto"),
                        "simulation engine; the results are the same");
}

void add_set_option(po::options_description& options) {
  options.add_options()(
      "set", takes_many("KEY=VALUE"),
      "change a setting: timeout=5s, loss=0.01, round_trip=80ms between nodes; '3 s.timeout=5s' "
      "for one detector, by its label; /links/0/loss=0.01 by its place in the file; repeatable");
}

void print_remarks(const LoadedScenario& loaded) {
  for (const std::string& remark : scenario::remarks_on_keys(loaded.scenario)) print_remark(remark);
  if (!loaded.product) return;
  for (const std::string& remark : loaded.product->remarks()) print_remark(remark);
  if (const std::string gaps = loaded.product->gaps_in(loaded.scenario); !gaps.empty())
    print_remark(gaps);
}

std::string overruled_remark(const scenario::Document& document,
                             const std::vector<scenario::Axis>& axes, const std::string& set) {
  const auto [key, value] = loading::key_value(set, "--set");
  const auto places = scenario::axis_places(document, key);
  for (const scenario::Axis& axis : axes) {
    if (!loading::is_overruled(document, set, axis)) continue;
    const bool is_same = places && scenario::axis_places(document, axis.name).value().places ==
                                       places.value().places;
    return "--set " + set + " is overruled by the axis " + axis.name + " of the sweep" +
           (is_same && !value.starts_with('{')
                ? ". To try only that value: --axis " + for_shell(axis.name + "=" + value)
                : ", where both set the same key.");
  }
  return "";
}

void remark_on_swept(const LoadedScenario& loaded, const std::vector<std::string>& set) {
  for (const std::string& text : set) {
    const std::string remark = overruled_remark(loaded.document, loaded.scenario.sweep.axes, text);
    if (!remark.empty()) print_remark(remark);
  }
}

Simulation simulation_of(const po::variables_map& values) {
  Simulation out;
  out.jobs = jobs_of(values);
  if (values.contains("seed")) {
    out.overrides.seed = values["seed"].as<std::string>();
    if (!parse_count(out.overrides.seed).ok()) {
      fail(kUsage, "--seed " + out.overrides.seed + " is not a whole number from 0 on");
    }
  }
  out.overrides.set = texts_of(values, "set");
  out.engine = values.contains("engine") ? word_of(values, "engine", kEngines) : "auto";
  out.plugins = load_plugins(values);
  return out;
}

sweep::ExecuteOptions execute_options(const Simulation& simulation, sweep::Engine engine,
                                      ProgressMeter& meter) {
  catch_signals();
  sweep::ExecuteOptions options;
  options.engine = engine;
  options.jobs = simulation.jobs;
  options.stop = &interrupted();
  options.on_progress = [&meter](const sweep::Progress& progress) { meter(progress); };
  return options;
}

sweep::Engine engine_of(const Simulation& simulation, const sweep::Plan& plan) {
  if (simulation.engine == "event") return sweep::Engine::reference;
  const sweep::Engine suitable = sweep::suitable_engine(plan);
  if (simulation.engine == "stream" && suitable == sweep::Engine::event)
    fail(kUsage,
         "--engine stream does not support this scenario: links share a queue, which couples the "
         "pairs; use event or auto");
  return suitable;
}

}  // namespace flatline::cli
