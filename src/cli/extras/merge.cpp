// flatline merge: what shards have done becomes the tables of one sweep.

#include <filesystem>
#include <optional>

#include "cli/core/command.hpp"
#include "cli/core/folder.hpp"
#include "cli/core/output.hpp"
#include "cli/core/program_runs.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "folders/older_folder.hpp"
#include "folders/results_folder.hpp"
#include "loading/add_ons.hpp"
#include "loading/question_plan.hpp"
#include "results/begun.hpp"
#include "shards/shards.hpp"
#include "sweep/execute.hpp"
#include "sweep/rows.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

struct Planned {
  sweep::Plan plan;
  results::ResultsFolder folder;
};

// The plan that the folder was begun with: `run` leaves the axes out.
Planned planned_in(const std::string& path, const std::vector<LoadedPlugin>& plugins) {
  std::error_code error;
  if (!std::filesystem::exists(path + "/scenario.json", error))
    fail(kInputOutput,
         path + "/scenario.json is missing; start any of the shards again to restore it");
  const LoadedScenario loaded = loading::add_on::load(path + "/scenario.json", {});
  std::optional<sweep::Plan> swept;
  Problems problems;
  for (const bool axes : {true, false}) {
    sweep::Plan plan = loading::with_needed_estimate(loading::plan_of(loaded, axes));
    auto folder = folders::open_folder(path, plan, digest_of(plan, plugins));
    if (folder.ok()) return {std::move(plan), std::move(folder).value()};
    if (swept) continue;
    problems = folder.problems();
    swept = std::move(plan);
  }
  folders::refuse_folder(path, problems, *swept,
                       "its scenario.json was changed, or it was begun with a plug-in (--plugin)");
}

// What is missing, and what to do about it.
std::string incomplete(const std::string& folder, std::size_t missing, std::size_t worlds) {
  const std::string done =
      std::to_string(worlds - missing) + " of " + std::to_string(worlds) + " simulations are done";
  // Without shards, the process that is at work there is this one.
  const std::string so_far =
      results::shards_of(folder) == 0
          ? folder + ": to continue: " + results::read_begun(folder)->command + "\n"
          : report::plain_text(study::status(folder, 0).page, terminal_width(Stream::err));
  return so_far + "\n" + done +
         (missing == worlds ? "; there is nothing to combine yet"
                            : "; --partial makes tables of them");
}

// What the command line of all shards lacks to be that of the first.
std::string shard_to_begin_with(const std::string& path) {
  const std::size_t shards = results::shards_of(path);
  return shards == 0 ? "" : " --shard 1/" + std::to_string(shards);
}

// Worlds that several shards shared are put together, and then measured as the plan says.
void combine(const sweep::Plan& plan, const results::ResultsFolder& folder,
             const std::vector<std::size_t>& missing, const View& view) {
  Simulation simulation;
  simulation.jobs = view.jobs;
  ProgressMeter meter(view.quiet);
  const auto options = execute_options(simulation, sweep::suitable_engine(plan), meter);
  const sweep::Executed done =
      value_or_fail(sweep::combine(plan, folder, missing, options), kInputOutput);
  if (done.outcome == sweep::Outcome::interrupted)
    fail(kInterrupted, "interrupted; the same command continues from there");
}

int merge_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("partial", "make tables of the finished simulations; the rest can follow");
  add_detection_option(options);
  add_plugin_option(options);
  add_view_options(options);
  add_jobs_option(options);
  options.add_options()("quiet,q", "no progress, no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {"folder"}, values)) return kOk;
  const std::string path = required(values, "folder", command);
  const View view = view_of(values);
  const bool quiet = view.quiet;
  const auto plugins = with_answers(load_plugins(values), results::programs_in(path));
  const auto begun = results::read_begun(path);
  const bool is_finished = results::read_manifest(path).ok();
  if (!begun && !is_finished)
    fail(kInputOutput,
         path + ": no sweep was started here; expected the folder that its shards fill");

  auto [plan, folder] = planned_in(path, plugins);
  if (folder.complete()) return show_stored(folder, plan, view);
  if (!begun) fail(kInputOutput, study::damaged(path));
  if (begun->edition < results::kEdition && folders::finish_older(folder, plan, begun->edition)) {
    if (!quiet) remark_on_defaults(path);
    if (!quiet) print_remark(results::remark_on_edition(path));
    return show_new(folder, plan, view);
  }
  if (begun->edition < results::kEdition)
    fail(kIncomplete, path + ": an earlier flatline (" + begun->version +
                          ") began this, whose numbers differ; to simulate it again: " +
                          begun->command + shard_to_begin_with(path));
  const auto taken = value_or_fail(folder.take(), kInputOutput);
  if (taken == results::ResultsFolder::Taken::complete) return show_stored(folder, plan, view);
  plan.chosen = begun->chosen;
  const bool was_left_out = left_out_detection(plan, folder);
  plan.with_detection = !was_left_out && !values.contains(kNoDetection);
  const std::vector<std::size_t> missing = sweep::missing_worlds(plan, folder);
  if (!missing.empty() && (!values.contains("partial") || missing.size() == plan.worlds.size()))
    fail(kIncomplete, incomplete(path, missing.size(), plan.worlds.size()));
  combine(plan, folder, missing, view);
  const int code = finish_folder(folder, plan, sweep::stored_files(plan, folder, missing),
                                 {begun->engine,
                                  begun->command,
                                  missing,
                                  digests_of(plan.base, plugins),
                                  {},
                                  begun->product,
                                  begun->input,
                                  begun->set,
                                  begun->axes},
                                 view);
  if (!quiet && was_left_out && !values.contains(kNoDetection))
    print_remark("there is no detection.csv: the work was done with --" +
                 std::string(kNoDetection));
  if (!quiet && !missing.empty())
    print_remark("THESE ARE NOT ALL ROWS. " + incomplete(path, missing.size(), plan.worlds.size()));
  return code;
}

}  // namespace

const Command commands::merge{"merge", "combine the results of a sweep's shards",
                              "merge FOLDER [options]",
                              "  flatline merge results/big\n"
                              "  flatline merge results/big --partial --format csv > so-far.csv\n",
                              merge_command};

}  // namespace flatline::cli
