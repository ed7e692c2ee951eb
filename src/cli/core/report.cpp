// flatline report.

#include <filesystem>

#include "base/printable.hpp"
#include "base/shell.hpp"
#include "base/shell_path.hpp"
#include "cli/core/command.hpp"
#include "cli/core/cost_options.hpp"
#include "cli/core/file_options.hpp"
#include "cli/core/folder.hpp"
#include "cli/core/live_screen.hpp"
#include "cli/core/output.hpp"
#include "cli/core/pictures.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "cli/core/view.hpp"
#include "conclusion/answer.hpp"
#include "conclusion/caveats/caveats.hpp"
#include "init/starter.hpp"
#include "loading/input_file.hpp"
#include "results/begun.hpp"
#include "results/folder_notes.hpp"
#include "scenario/node_sample.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

std::string text_of(const std::string& folder, const results::Unfinished& run) {
  if (!run.shards.empty())
    return folder + ": shared out among shards; see flatline status " + path_for_shell(folder);
  if (run.alone.state == results::State::at_work)
    return folder + ": " + run.alone.who + " is running here; wait until it has finished";
  return folder + ": interrupted, " + std::to_string(run.worlds_done()) + " of " +
         std::to_string(run.begun.worlds) +
         " simulations are done; continue with: " + run.begun.command;
}

std::string folder_of(const po::variables_map& values, const Command& command) {
  if (values.contains("folder")) {
    auto folder = values["folder"].as<std::string>();
    std::error_code error;
    if (std::filesystem::exists(folder + "/manifest.json", error)) return folder;
    if (const auto begun = results::unfinished(folder)) fail(kInputOutput, text_of(folder, *begun));
    if (loading::is_scenario(folder))
      fail(
          kInputOutput,
          folder +
              ": this is a scenario; expected a results folder. To simulate it and draw its page:" +
              on_a_line({"sweep", folder, "--summary"}));
    const std::string page = folder + "/report.html";
    fail(kInputOutput, folder + ": there are no results of run, sweep or replay here; " +
                           (std::filesystem::exists(page, error)
                                ? "the page of this folder exists already: " + page
                                : "expected a results folder"));
  }
  const std::string latest = results::latest_results();
  if (latest.empty()) {
    fail(kUsage, "a folder is missing, and " + std::string(results::kResults) +
                     "/ holds no results yet; usage: flatline " + command.usage +
                     "\nto make some:" +
                     (loading::is_scenario(init::kStarterFile) ? "" : on_a_line({"init"})) +
                     on_a_line({"sweep", init::kStarterFile}));
  }
  if (!values.contains("quiet")) print_remark("report on the latest results, " + latest);
  return latest;
}

void print_path(const std::string& path) {
  print_as("table", printable(path) + "\n");
}

// The command with those of its options that change the answer. Empty if it has none.
std::string question_asked(const std::string& folder, const po::variables_map& values) {
  std::string options;
  for (const std::string name : {"within", "at-most"}) {
    for (const std::string& text : texts_of(values, name.c_str()))
      options += " --" + name + " " + for_shell(text);
  }
  for (const std::string name : {"prefer", "false-alarm-costs", "crashes", "headroom"}) {
    if (values.contains(name))
      options += " --" + name + " " + for_shell(option_or(values, name.c_str()));
  }
  return options.empty() ? "" : "flatline report " + path_for_shell(folder) + options;
}

int report_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_targets(options);
  add_prefer_option(options);
  add_cost_options(options);
  add_headroom_option(options);
  add_why_option(options);
  add_margins_option(options);
  add_jobs_option(options);
  options.add_options()(
      "summary",
      "print the conclusion in place of the names of the charts (default on a terminal)")(
      "png", "also write the charts as PNG, or say what to install for that (rsvg-convert)")(
      "quiet,q", "no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {"folder"}, values)) return kOk;
  const std::vector<scenario::Target> targets = targets_of(values);
  const std::string folder = folder_of(values, command);
  const bool quiet = values.contains("quiet");
  View view{"table",
            quiet,
            first_given(values, {"summary", "why"}) || (is_terminal(Stream::out) && !quiet),
            jobs_of(values),
            preference_of(values),
            !values.contains("no-margins")};
  view.tells_why = values.contains("why");
  conclusion::Question question = conclusion::question_in(folder, targets);
  question.costs = cost_options_of(values).applied_to(
      question.costs, question.scenario ? watched_in_all(*question.scenario) : 1);
  if (question.costs && !question.scenario)
    fail(kUsage, folder +
                     ": costs need a scenario that can be simulated; expected the folder of a "
                     "sweep. For a recording, use flatline tune");
  take_headroom(option_or(values, "headroom"), question.costs.has_value(), question.headroom);
  if (view.prefer) question.prefer = view.prefer;
  question.depth = conclusion::Depth::page;
  question.has_margins = view.has_margins;
  conclusion::MeasuredTable table =
      conclusion::table_of_folder(folder, plan_with_doubts(folder, quiet));
  table.source.report_command = question_asked(folder, values);
  LiveScreen screen(view);
  const conclusion::Conclusion conclusion =
      conclusion::answer(std::move(table), question, screen.control(), screen.onlooker());
  screen.finish();
  if (interrupted()) fail(kInterrupted, "interrupted; the same command makes the page");
  const report::WrittenPage written = write_page(folder, conclusion, view);
  tell_of(written.files, quiet);
  const bool wants_png = values.contains("png");
  const std::vector<std::string> pictures = write_pngs(
      folder, wants_png ? written.files : main_charts(written), quiet, view.jobs, wants_png);
  const std::string remark = results::remark_on_edition(folder);
  if (!remark.empty() && !quiet) print_remark(remark);
  if (view.summary) {
    print_conclusion(conclusion, "", view);
    print_as("table", page_lines(written) + "\n");
    if (!wants_png) return kOk;
  } else {
    print_path(written.html);
    for (const std::string& chart : written.charts) print_path(chart);
  }
  for (const std::string& picture : pictures) print_path(picture);
  return kOk;
}

}  // namespace

const Command commands::report{
    "report", "draw the curves of a results folder: an HTML page and SVG charts",
    "report [FOLDER] [options]",
    "  flatline report                                 the latest results in results/\n"
    "  flatline report results/timeout-multiples-lan --png\n"
    "  flatline report results/mine --within 10s --at-most 1/month\n",
    report_command};

}  // namespace flatline::cli
