// flatline report.

#include "flatline/report/report.hpp"

#include <filesystem>
#include <iostream>

#include "cli/command.hpp"
#include "cli/file_options.hpp"
#include "cli/pictures.hpp"
#include "cli/terminal.hpp"
#include "flatline/results/begun.hpp"
#include "flatline/study/results_folder.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

std::string text_of(const std::string& folder, const results::Unfinished& run) {
  if (!run.shards.empty())
    return folder + ": shared out among shards; see flatline status " + folder;
  if (run.alone.state == results::State::at_work)
    return folder + ": " + run.alone.who + " is running here; wait until it has finished";
  return folder + ": interrupted, " + std::to_string(run.worlds_done()) + " of " +
         std::to_string(run.begun.worlds) + " worlds are done; continue with: " + run.begun.command;
}

std::string folder_of(const po::variables_map& values, const Command& command) {
  if (values.contains("folder")) {
    auto folder = values["folder"].as<std::string>();
    std::error_code error;
    if (std::filesystem::exists(folder + "/manifest.json", error)) return folder;
    if (const auto begun = results::unfinished(folder)) fail(kInputOutput, text_of(folder, *begun));
    const std::string page = folder + "/report.html";
    fail(kInputOutput, folder + ": there are no results of run, sweep or replay here; " +
                           (std::filesystem::exists(page, error)
                                ? "the page of this folder exists already: " + page
                                : "expected a results folder"));
  }
  const std::string latest = study::latest_results();
  if (latest.empty()) {
    fail(kUsage, "a folder is missing, and " + std::string(study::kResults) +
                     "/ holds no results yet; usage: flatline " + command.usage);
  }
  if (!values.contains("quiet")) print_remark("report on the latest results, " + latest);
  return latest;
}

int report_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("quiet,q", "no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {"folder"}, values)) return kOk;
  const std::string folder = folder_of(values, command);
  const auto written = value_or_fail(report::write_report(folder), kInputOutput);
  const std::string remark = study::remark_on_edition(folder);
  if (!remark.empty() && !values.contains("quiet")) print_remark(remark);
  std::cout << written.html << "\n";
  for (const std::string& chart : written.charts) std::cout << chart << "\n";
  tell_of(written.files, values.contains("quiet"));
  for (const std::string& picture : write_pngs(folder, written.files, values.contains("quiet")))
    std::cout << picture << "\n";
  return kOk;
}

}  // namespace

const Command commands::report{
    "report", "turn a results folder into one HTML page and SVG charts",
    "report [FOLDER] [options]",
    "  flatline report                                 the latest results in results/\n"
    "  flatline report results/timeout-multiples-lan\n",
    report_command};

}  // namespace flatline::cli
