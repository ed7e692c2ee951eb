// flatline run and flatline sweep: the same way, with or without axes.

#include <filesystem>

#include "base/shell.hpp"
#include "base/shell_path.hpp"
#include "base/text.hpp"
#include "build_info.hpp"
#include "cli/core/add_ons.hpp"
#include "cli/core/command.hpp"
#include "cli/core/cost_options.hpp"
#include "cli/core/down_to.hpp"
#include "cli/core/dry_run.hpp"
#include "cli/core/estimate.hpp"
#include "cli/core/file_options.hpp"
#include "cli/core/folder.hpp"
#include "cli/core/large_job.hpp"
#include "cli/core/output.hpp"
#include "cli/core/plugins.hpp"
#include "cli/core/program_runs.hpp"
#include "cli/core/programs.hpp"
#include "cli/core/searched.hpp"
#include "cli/core/shard.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "conclusion/trials/until_decided.hpp"
#include "folders/results_folder.hpp"
#include "loading/add_ons.hpp"
#include "report/html/page_of_charts.hpp"
#include "results/begun.hpp"
#include "results/folder_notes.hpp"
#include "scenario/node_sample.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "story/story.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/execute.hpp"
#include "sweep/rows.hpp"
#include "sweep/timeline.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

struct RunRequest {
  std::string scenario;
  std::string product;  // once it is loaded
  Simulation simulation;
  std::vector<scenario::Target> targets;
  std::string headroom;
  CostOptions costs;
  std::string out;
  View view;
  std::string record;
  std::string levels;
  std::optional<results::Shard> shard;
  std::string command_line;          // of all shards
  std::vector<std::string> plugins;  // as they were named
  Arguments program_options;
  std::vector<results::ProgramRecord> programs;  // once they have answered their sample

  bool dry_run = false;
  bool axes = false;
  bool until_decided = false;
  bool with_detection = true;
};

void add_options(po::options_description& options, bool sweep) {
  add_simulation_options(options);
  options.add_options()("out", takes("FOLDER"),
                        "results folder (default: results/NAME); the same plan continues in it");
  add_detection_option(options);
  add_shard_option(options);
  add_set_option(options);
  add_plugin_option(options);
  add_program_options(options);
  if (!sweep) {
    options.add_options()("record", takes("FILE"),
                          "also write the heartbeats of the first pair as a recording")(
        "levels", takes("FILE"),
        "also write the level of suspicion of the first pair during timeline.csv, as CSV")(
        "until-decided",
        "simulate more replications until each target is met or missed, for about a minute of one "
        "core at most");
  }
  if (sweep) {
    options.add_options()("axis", takes_many("KEY=VALUES"),
                          "try every value: timeout=3s,5s,10s, timeout=1s:10s:500ms (steps) or "
                          "timeout=log:1s:1m:64 (points); repeatable")(
        "dry-run",
        "list the simulations and their cost, which a short trial measures; save nothing");
  }
  add_down_to_option(options);
  add_targets(options);
  if (sweep) add_cost_options(options);
  add_headroom_option(options);
  add_view_options(options);
  add_margins_option(options);
  options.add_options()("quiet,q", "no progress, no messages");
}

RunRequest request_of(const Command& command, const Arguments& arguments,
                      const po::variables_map& values) {
  RunRequest request;
  request.scenario = required(values, "scenario", command);
  request.axes = std::string(command.name) == "sweep";
  request.view = view_of(values);
  request.dry_run = values.contains("dry-run");
  request.simulation = simulation_of(values);
  request.targets = targets_of(values);
  request.simulation.overrides.axes = texts_of(values, "axis");
  request.simulation.overrides.down_to = down_to_of(values);
  request.simulation.overrides.may_lack_waits = request.axes;
  request.headroom = option_or(values, "headroom");
  request.costs = cost_options_of(values);
  request.out = option_or(values, "out");
  request.record = option_or(values, "record");
  request.levels = option_or(values, "levels");
  require_output_files(values);
  request.until_decided = values.contains("until-decided");
  request.with_detection = !values.contains(kNoDetection);
  request.shard = shard_of(values);
  request.plugins = texts_of(values, "plugin");
  load_programs(values);
  request.program_options = program_arguments(values);
  request.command_line = command_line(command, without_shard(arguments));
  return request;
}

// What came through a pipe cannot be read again.
bool is_piped(const std::string& path) {
  std::error_code error;
  return path == "-" || path.starts_with("/dev/") || path.starts_with("/proc/") ||
         std::filesystem::is_fifo(path, error);
}

folders::MadeBy made_by(const RunRequest& request, const sweep::Plan& plan) {
  return {name_of(engine_of(request.simulation, plan)),
          request.command_line,
          {},
          digests_of(plan.base, request.simulation.plugins),
          {},
          request.product,
          is_piped(request.scenario) ? "" : request.scenario,
          request.simulation.overrides.set,
          request.simulation.overrides.axes};
}

void write_recording(const std::string& path, const sweep::World& world, bool quiet) {
  const bool cut_short = add_on::write_recording(path, world);
  if (quiet) return;
  print_remark("heartbeats of the first pair in " + path +
               (cut_short ? ", up to the first crash of either" : ""));
}

void write_levels(const std::string& path, const sweep::Plan& plan, bool quiet) {
  const auto levels = sweep::simulated_levels(plan);
  if (!levels) fail(kUsage, "--levels: " + text_of(levels.problems()));
  write_output(path, levels.value(), quiet);
}

int report_shard(const RunRequest& request, const std::string& path, const std::string& what) {
  if (request.view.quiet) return kOk;
  const std::string folder = path_for_shell(path);
  print_remark("shard " + std::to_string(request.shard->number) + " of " +
               std::to_string(request.shard->of) + " " + what + "; flatline status " + folder +
               " shows the others; when all are done, flatline merge " + folder +
               " makes the tables");
  return kOk;
}

// The command line that goes on with the run. After a pipe it names the folder's own scenario.
std::string command_to_go_on(const RunRequest& request, const std::string& folder) {
  if (!is_piped(request.scenario)) return request.command_line;
  std::string line = std::string("flatline ") + (request.axes ? "sweep " : "run ") +
                     for_shell(folder + "/scenario.json") + " --out " + for_shell(folder);
  for (const std::string& path : request.plugins) line += " --plugin " + for_shell(path);
  for (const std::string& word : request.program_options) line += " " + for_shell(word);
  if (!request.with_detection) line += std::string(" --") + kNoDetection;
  return line;
}

// Below the rows that people read: what a product's false alarms come from, and what happens after
// the verdict, and before.
void print_notes(const RunRequest& request, const LoadedScenario& loaded) {
  if (request.view.quiet || request.view.format != "table") return;
  if (request.view.summary) {
    if (loaded.product)
      print_text("The faults of " + loaded.product->name() +
                 " are assumed. To see them: flatline explain system " + loaded.product->name());
    return;
  }
  if (!loaded.product || request.axes) return;
  report::ChartPage notes;
  notes.summary = {"False alarms come from faults and loss. " +
                   loaded.product->assumptions(request.simulation.overrides.set)};
  print_as("table", "\n" + report::plain_text(notes, terminal_width()) +
                        loaded.product->chain_text(terminal_width()));
}

int show_finished(const RunRequest& request, const results::ResultsFolder& folder,
                  const sweep::Plan& plan) {
  require_same_rows(folder.path(), plan, request.simulation, request.view.quiet);
  View view = request.view;
  if (!is_piped(request.scenario)) view.command = request.command_line;
  return show_stored(folder, plan, view);
}

// Shows what --out already holds of the same question, however long that was simulated. Refuses a
// folder that could not take the result.
std::optional<int> decided_before(const RunRequest& request, const LoadedScenario& loaded,
                                  const sweep::Plan& first) {
  if (request.out.empty()) return std::nullopt;
  const auto manifest = results::read_manifest(request.out);
  const auto stored = static_cast<std::uint32_t>(manifest ? manifest.value().replications : 0);
  const sweep::Plan plan = manifest ? conclusion::with_replications(loaded, first, stored) : first;
  const auto folder =
      folders::open_folder(request.out, plan, digest_of(plan, request.simulation.plugins));
  if (!folder) folders::refuse_folder(request.out, folder.problems(), plan);
  if (!folder.value().complete()) return std::nullopt;
  if (!conclusion::is_decided(request.out, first, plan)) {
    fail(kInputOutput, request.out +
                           ": this folder holds a shorter run of the same scenario, which decides "
                           "nothing; expected another folder");
  }
  if (!folders::has_all_tables(request.out, plan)) return std::nullopt;
  return show_finished(request, folder.value(), plan);
}

int run_until_decided(const RunRequest& request, const LoadedScenario& loaded,
                      const sweep::Plan& first) {
  if (first.base.targets.empty())
    fail(kUsage, "--until-decided: nothing is asked; expected --within or --at-most");
  if (request.shard) fail(kUsage, "--until-decided: one process does it all; expected no --shard");
  if (const auto code = decided_before(request, loaded, first)) return *code;

  View view = request.view;
  ProgressMeter meter(view.quiet);
  view.meter = &meter;
  meter.skip(share_of_search(first));
  // Shares of the rest of the bar. Nobody knows whether a further round will follow.
  constexpr double kOfFirstRound = 0.5, kOfLaterRound = 0.8;
  conclusion::SimulatedPlan done = conclusion::simulate_until_decided(loaded, first, [&](const sweep::Plan& plan) {
    meter.enter(plan.base.replications == first.base.replications ? kOfFirstRound : kOfLaterRound, "");
    return execute_options(request.simulation, engine_of(request.simulation, plan), meter);
  });
  meter.finish();
  const auto [folder, taken] =
      folders::claim_folder(request.out, done.plan, digest_of(done.plan, request.simulation.plugins));
  if (taken == results::ResultsFolder::Taken::complete)
    return show_finished(request, folder, done.plan);
  keep_programs(folder, request.programs);
  value_or_fail(sweep::keep_inputs(done.plan, folder), kInputOutput);
  for (std::size_t w = 0; w < done.worlds.size(); ++w)
    value_or_fail(sweep::store_part(folder, done.plan, w, std::move(done.worlds[w])), kInputOutput);
  return finish_folder(folder, done.plan, sweep::stored_files(done.plan, folder),
                       made_by(request, done.plan), view);
}

int simulate_into(const results::ResultsFolder& folder, const RunRequest& request,
                  const LoadedScenario& loaded, const sweep::Plan& plan,
                  const sweep::WorkSize& size) {
  const sweep::Engine engine = engine_of(request.simulation, plan);
  value_or_fail(
      results::note_begun(
          folder.path(), {plan.worlds.size(), command_to_go_on(request, folder.path()),
                          FLATLINE_VERSION, name_of(engine), results::kEdition, plan.with_detection,
                          request.product, is_piped(request.scenario) ? "" : request.scenario,
                          request.simulation.overrides.set, request.simulation.overrides.axes, plan.chosen}),
      kInputOutput);
  keep_programs(folder, request.programs);
  if (const std::string earlier = results::earlier_rows(folder.path());
      !earlier.empty() && !request.view.quiet)
    print_remark(
        "an earlier flatline began this, whose numbers differ: all is simulated again, "
        "and its rows stay in " +
        earlier);
  if (!request.view.quiet && !request.shard)
    remark_on_large_job(loaded, plan, size, engine, request.view);
  View view = request.view;
  ProgressMeter meter(view.quiet);
  view.meter = &meter;
  meter.skip(share_of_search(plan));
  if (!view.quiet && !request.shard && view.summary && view.has_margins)
    meter.enter(share_before_margins(plan, view), "");
  folders::Job job{.plan = plan,
                   .folder = folder,
                   .made_by = made_by(request, plan),
                   .options = execute_options(request.simulation, engine, meter)};
  if (request.shard) {
    folders::simulate(job);
    meter.finish();
    return report_shard(request, folder.path(), "is done");
  }
  const int code = simulate_and_show(std::move(job), view);
  print_notes(request, loaded);
  return code;
}

int simulate(RunRequest request, LoadedScenario loaded) {
  using Taken = results::ResultsFolder::Taken;
  if (loaded.product)
    request.product = loading::add_on::is_product_name(request.scenario) ? loaded.product->name()
                                                                       : request.scenario;
  if (request.view.prefer) loaded.scenario.prefer = request.view.prefer;
  loaded.scenario.costs =
      request.costs.applied_to(loaded.scenario.costs, watched_in_all(loaded.scenario));
  take_headroom(request.headroom, loaded.scenario.costs.has_value(), loaded.scenario.headroom);
  require_programs(loaded.scenario);
  if (request.until_decided) conclusion::lengthen_runs(loaded);
  if (!request.view.quiet) {
    print_remarks(loaded);
    if (loaded.scenario.costs && request.costs.has_preference)
      print_remark("The costs choose in place of --prefer.");
    if (request.axes) remark_on_swept(loaded, request.simulation.overrides.set);
    if (request.axes) remark_on_large_grid(loaded.scenario);
    if (request.axes && request.scenario.ends_with("/scenario.json"))
      remark_on_defaults(loaded.folder);
  }
  // A scheduler's signal may come while much is planned: it ends the run as one that comes later.
  if (!request.dry_run && request.record.empty()) catch_signals();
  loaded.scenario.targets = conclusion::with_given(loaded.scenario.targets, request.targets);
  if (loaded.product)
    loading::set_default_state(loaded.scenario.targets, loaded.product->verdict_state());
  if (request.axes)
    loaded = with_chosen_axes(std::move(loaded), !request.dry_run, request.simulation.jobs, request.view.quiet);
  sweep::Plan plan = plan_to_run(loaded, request.axes, request.view.quiet);
  plan.with_detection = request.with_detection;
  if (const std::string rare = request.view.quiet || has_estimate(plan) ? "" : sim::too_short(plan.base);
      !rare.empty())
    print_remark("This run is too short to say how often false alarms come: " + rare + ".");
  if (request.dry_run) {
    print_plan(loaded, plan, engine_of(request.simulation, plan), request.view);
    return kOk;
  }
  const sweep::WorkSize size = size_of(plan);
  // A shard may get only the smaller worlds.
  if (!request.shard || sweep::summary_of(plan).nodes.size() == 1) require_memory(size);
  for (std::size_t w = 0; sweep::summary_of(plan).strikes_leader && w < plan.worlds.size(); ++w) {
    const std::string left_out = story::left_out_fault(plan.world(w));
    if (left_out.empty()) continue;
    print_remark(left_out);
    break;
  }
  if (!request.record.empty()) write_recording(request.record, plan.world(0), request.view.quiet);
  if (!request.levels.empty()) write_levels(request.levels, plan, request.view.quiet);
  request.programs =
      sample_programs(plan, request.shard ? 1 / static_cast<double>(request.shard->of) : 1);
  request.simulation.plugins = with_answers(request.simulation.plugins, request.programs);
  require_same_answers(request.out, plan, request.programs);
  if (request.until_decided) {
    const int code = run_until_decided(request, loaded, plan);
    print_notes(request, loaded);
    return code;
  }
  const auto [folder, taken] = folders::claim_folder(
      request.out, plan, digest_of(plan, request.simulation.plugins), request.shard);
  // A shard prints no rows, even if all are done.
  if (taken == Taken::complete && request.shard) {
    if (!request.view.quiet) print_remark(folder.path() + " already contains the whole result");
    return kOk;
  }
  if (taken == Taken::delivered && !(plan.with_detection && left_out_detection(plan, folder))) {
    value_or_fail(sweep::keep_inputs(plan, folder), kInputOutput);
    return report_shard(request, folder.path(), "was done before");
  }
  // An interrupted sweep may have its table, but not yet its conclusion.
  const bool is_news = taken != Taken::complete ||
                       (request.view.summary &&
                        !std::filesystem::exists(folder.path() + "/" + results::kConclusionFile));
  if (request.out.empty() && request.axes && is_news)
    request.view.last_sweep = last_sweep_before(folder.path(), plan);
  if (taken == Taken::complete) {
    const int code = show_finished(request, folder, plan);
    print_notes(request, loaded);
    return code;
  }
  const bool is_new = !request.shard && is_untouched(folder.path());
  try {
    return simulate_into(folder, request, loaded, plan, size);
  } catch (const Failure&) {
    if (is_new && has_program_failed()) discard_run(folder.path(), plan);
    throw;
  }
}

int run_or_sweep(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_options(options, std::string(command.name) == "sweep");
  po::variables_map values;
  if (!parse(command, arguments, options, {"scenario"}, values)) return kOk;
  if (const auto replayed = add_on::repeat_replay(values)) return *replayed;
  const RunRequest request = request_of(command, arguments, values);
  return simulate(request,
                  loading::add_on::load(request.scenario, request.simulation.overrides, request.out));
}

}  // namespace

const Command commands::run{
    "run", "simulate one scenario, without its axes", "run SCENARIO|SYSTEM [options]",
    "  flatline run database-failover\n"
    "  flatline run scenario.json --set timeout=5s --set loss=0.01 --format json\n"
    "  flatline run scenario.json --within 30s --at-most 1/month\n"
    "  flatline run scenario.json --within 30s --at-most 1/month --until-decided\n"
    "  flatline run kubernetes --set nodes=300 --set node-monitor-grace-period=60s\n"
    "  flatline run scenario.json --record beats.csv.gz\n"
    "  flatline run scenario.json --plugin ./libmine.so\n",
    run_or_sweep};

const Command commands::sweep{
    "sweep", "simulate every combination of a scenario's axes, and draw the curves",
    "sweep SCENARIO|SYSTEM [options]",
    "  flatline sweep scenario.json --within 10s --at-most 1/month\n"
    "  flatline sweep scenario.json --false-alarm-costs \"15m per cluster\" --crashes 1/50d\n"
    "  flatline sweep timeout-multiples-lan --down-to none\n"
    "  flatline sweep scenario.json --axis timeout=1s:10s:500ms --axis interval=500ms,1s,2s\n"
    "  flatline sweep scenario.json --program 'mine=python3 mine.py' --axis mine.setting=1,2,4\n"
    "  flatline sweep scenario.json --axis timeout=log:1s:1m:64 --dry-run\n",
    run_or_sweep};

}  // namespace flatline::cli
