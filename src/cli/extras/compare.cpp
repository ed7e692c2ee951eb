// flatline compare: is B worse than A?

#include "evidence/compare.hpp"

#include <algorithm>
#include <filesystem>

#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/down_to.hpp"
#include "cli/core/large_job.hpp"
#include "cli/core/output.hpp"
#include "cli/core/simulation.hpp"
#include "loading/add_ons.hpp"
#include "product_study/product_folder.hpp"
#include "report/text/two_sweeps.hpp"
#include "results/folder_notes.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kReasons = "worse|slower";

study::Compared compared(const std::string& name, const loading::Overrides& overrides, bool quiet) {
  std::error_code error;
  if (std::filesystem::is_directory(name, error)) return {name, std::nullopt};
  LoadedScenario loaded = loading::add_on::load(name, overrides);
  count_only(loaded.document, loaded.scenario, name + ": compare", quiet);
  sweep::Plan plan = loading::plan_of(loaded, false);
  forecast_run(plan, quiet);
  return {name, std::move(plan)};
}

// Two sweeps begin with their choices. Of the test of each pair, only its overview stays.
void show_as_sweeps(const study::CompareRequest& request, unsigned jobs, report::Answer& answer) {
  if (request.a.plan || request.b.plan) return;
  const auto sweeps = conclusion::two_sweeps(request.a.name, request.b.name, {.jobs = jobs, .stop = &interrupted()});
  if (interrupted()) fail(kInterrupted, "interrupted");
  if (!sweeps) return;
  report::ChartPage page = report::two_sweeps_page(*sweeps);
  std::vector<std::string>& lines = answer.page.summary;
  lines.resize(answer.targets_met ? 1 : 2);
  lines.insert(lines.end() - 1, page.summary.begin(), page.summary.end());
  lines.push_back("A is " + request.a.name + ", and B is " + request.b.name + ".");
  for (const std::string& folder : {request.a.name, request.b.name}) {
    if (const std::string remark = results::remark_on_edition(folder); !remark.empty())
      lines.push_back(remark + ".");
  }
  answer.page.tables = std::move(page.tables);
}

int compare_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("fail-if", takes_many(kReasons),
                        "worse: exit 10 if B makes more false alarms than A, beyond chance; "
                        "slower: exit 10 if it detects crashes later; repeatable")(
      "slower-by", takes("TIME"),
      "the least delay that counts as slower: 100ms (default: 1 % of the time that A takes)");
  add_simulation_options(options);
  add_set_option(options);
  add_plugin_option(options);
  add_delivery_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"A", "B"}, values)) return kOk;
  const Delivery delivery = delivery_of(values);
  study::CompareRequest request;
  for (const std::string& word : words_of(values, "fail-if", kReasons))
    (word == "worse" ? request.fail_if_worse : request.fail_if_slower) = true;
  if (values.contains("slower-by")) {
    const std::string text = option_or(values, "slower-by");
    const auto least = parse_duration(text);
    if (!least.ok()) fail(kUsage, "--slower-by " + text + ": " + text_of(least.problems()));
    request.slower_by = least.value();
  }
  const Simulation simulation = simulation_of(values);
  request.a = compared(required(values, "A", command), simulation.overrides, delivery.quiet);
  request.b = compared(required(values, "B", command), simulation.overrides, delivery.quiet);
  if (!request.a.plan && !request.b.plan &&
      !(simulation.overrides.set.empty() && simulation.overrides.seed.empty()))
    fail(kUsage, "--set and --seed are for scenarios; both sides are finished results");

  // One engine for both: it decides no row.
  sweep::Engine engine = sweep::Engine::stream;
  for (const study::Compared* side : {&request.a, &request.b}) {
    if (!side->plan) continue;
    const sweep::Engine suitable = engine_of(simulation, *side->plan);
    if (suitable != sweep::Engine::stream) engine = suitable;
  }
  ProgressMeter meter(delivery.quiet);
  meter.begin("");
  request.execute = execute_options(simulation, engine, meter);
  report::Answer answer = study::compare(request);
  meter.finish();
  if (delivery.format == "table" || delivery.format == "markdown" || !delivery.out.empty() || !delivery.html.empty())
    show_as_sweeps(request, simulation.jobs, answer);
  return deliver(answer, delivery);
}

}  // namespace

const Command commands::compare{
    "compare", "tell whether B makes more false alarms than A, or detects crashes later",
    "compare A B [options]",
    "  flatline compare before.json after.json --fail-if worse\n"
    "  flatline compare results/before results/after --format markdown\n"
    "  flatline compare before.json after.json --fail-if slower --slower-by 500ms\n"
    "  flatline compare results/before after.json --fail-if worse,slower --format json\n",
    compare_command};

}  // namespace flatline::cli
