// flatline figure: figures and tables for a paper.

#include "paper/figure.hpp"

#include <algorithm>
#include <filesystem>

#include "base/printable.hpp"
#include "base/words.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/folder.hpp"
#include "cli/core/output.hpp"
#include "cli/core/pictures.hpp"
#include "cli/core/plugins.hpp"
#include "cli/core/terminal.hpp"
#include "cli/logs/replaying.hpp"
#include "conclusion/answer.hpp"
#include "conclusion/table/plan_facts.hpp"
#include "paper/usual_detectors.hpp"
#include "paper/usual_grids.hpp"
#include "product_study/load.hpp"

namespace flatline::cli {

namespace po = boost::program_options;
namespace fs = std::filesystem;

namespace {

constexpr const char* kWidths = "1|2";
constexpr const char* kTimesFrom = "crash|heartbeat";

void add_figure_options(po::options_description& options) {
  options.add_options()("columns", takes(kWidths),
                        "width in columns of a paper (default: 1, or 2 for several conditions)")(
      "bands", "draw the 95 % intervals as bands")(
      "label", takes_many("NAME=TEXT"),
      "what to call a detector, a condition or a folder: nfd_e=Chen; repeatable")(
      "only", takes_many("NAME=VALUE"),
      "only rows with this value: loss=0.01, label=nfd_e; repeatable")(
      "time-from", takes(kTimesFrom)->default_value("crash"),
      "the lower axis counts from a crash at any moment, or from the last heartbeat that arrived")(
      "state", takes("STATE"), "which verdict to draw (default: the one that counts)")(
      "out", takes("FOLDER"),
      "where to write (default: the first folder; for traces, a new one in results/)")(
      "pdf", "fail if there can be no PDF, which needs rsvg-convert; the same as --format pdf")(
      "png", "the same for PNG");
  add_format(options);
  options.add_options()("quiet,q", "no messages");
}

study::FigureRequest figure_request_of(const po::variables_map& values) {
  study::FigureRequest request;
  for (const std::string& text : texts_of(values, "label"))
    request.names.push_back(loading::key_value(printable(text), "--label"));
  for (const std::string& text : texts_of(values, "only"))
    request.only.push_back(loading::key_value(text, "--only"));
  request.state = option_or(values, "state");
  request.has_bands = values.contains("bands");
  if (word_of(values, "time-from", kTimesFrom) == "heartbeat")
    request.time_from = study::TimeFrom::heartbeat;
  if (values.contains("columns")) request.is_wide = word_of(values, "columns", kWidths) == "2";
  request.shown_in = conclusion::shown_in;
  return request;
}

// Returns the results folder.
std::string replay_for_figure(const po::variables_map& values,
                              const std::vector<std::string>& paths,
                              const std::vector<LoadedPlugin>& plugins,
                              const std::string& command_line) {
  study::ReplayRequest request = replay_request_of(values);
  const std::vector<study::TraceInput> traces = traces_of(values, paths);
  if (!request.detectors.empty())
    study::add_usual_grids(traces, request);
  else if (!study::add_usual_detectors(traces, request) && !values.contains("quiet"))
    print_remark(
        "Chen's and Bertier's detectors are left out: they need sequence numbers and one "
        "interval");
  study::Replay replay(study::judged_of(request), traces);
  const ReplayedInto done = replay_into(option_or(values, "out"), replay, plugins, command_line);
  if (!values.contains("quiet")) {
    for (const std::string& remark : replay.remarks()) print_remark(remark);
  }
  return done.folder.path();
}

results::Written write_figure_files(const std::string& folder,
                                    const std::vector<report::SideFile>& files, bool quiet) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) fail(kInputOutput, folder + ": " + error.message());
  std::vector<results::OwnFile> own;
  own.reserve(files.size());
  for (const report::SideFile& file : files) own.push_back({file.name, file.text});
  results::Written written =
      value_or_fail(results::OwnFiles(folder, "figure").replace(own), kInputOutput);
  tell_of(written, quiet);
  // Figures of an earlier flatline have no digest, so they are not deleted, and would look current.
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    const std::string name = entry.path().filename().string();
    const auto is_it = [&](const report::SideFile& file) { return file.name == name; };
    if (!quiet && study::is_figure_file(name) && std::none_of(files.begin(), files.end(), is_it) &&
        study::is_made_by_figure(entry.path().string()))
      print_remark("kept " + entry.path().string() + ", which is left from an earlier figure");
  }
  return written;
}

int figure_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options"), of_replay;
  add_figure_options(options);
  add_replay_options(of_replay);
  for (const auto& option : of_replay.options()) options.add(option);
  po::variables_map values;
  if (!parse(command, arguments, options, {"input..."}, values)) return kOk;
  Delivery delivery;
  const std::string format = lower_case(option_or(values, "format"));
  const bool is_picture = format == "pdf" || format == "png" || format == "svg";
  delivery.format = is_picture ? "table" : format_of(values);
  delivery.quiet = values.contains("quiet");
  study::FigureRequest request = figure_request_of(values);
  request.folders = texts_of(values, "input");
  if (request.folders.empty())
    fail(kUsage, "a folder or a trace is missing; usage: flatline " + std::string(command.usage));
  const std::vector<LoadedPlugin> plugins = load_plugins(values);
  std::error_code error;
  if (!fs::is_directory(request.folders.front(), error)) {
    request.folders = {
        replay_for_figure(values, request.folders, plugins, command_line(command, arguments))};
  } else {
    for (const auto& option : of_replay.options()) {
      const std::string& name = option->long_name();
      if (name != "plugin" && values.contains(name) && !values[name].defaulted())
        fail(kUsage, "--" + name + " is for traces; a results folder is drawn as it is");
    }
  }
  report::Answer answer = study::figures_of(request);
  for (const std::string& one : request.folders) plan_with_doubts(one, values.contains("quiet"));
  const std::string folder = option_or(values, "out", request.folders.front());
  const results::Written written = write_figure_files(folder, answer.files, delivery.quiet);
  std::string names;
  for (const report::SideFile& file : answer.files) names += " " + file.name;
  std::size_t pictures = 0;
  for (const std::string kind : {"pdf", "png"}) {
    const bool is_asked = format == kind || values.contains(kind);
    for (const std::string& path :
         write_figure_pictures(folder, written, kind, delivery.quiet, is_asked)) {
      names += " " + fs::path(path).filename().string();
      ++pictures;
    }
  }
  answer.remarks.push_back("in " + folder + ":" + names);
  if (pictures == 0) answer.remarks.emplace_back("PDF and PNG need the program rsvg-convert.");
  if (is_terminal(Stream::out) && (is_picture || values["format"].defaulted())) {
    // The table of points is made for the width of a paper.
    answer.page.tables.erase(answer.page.tables.begin());
    answer.page.summary = {"Drew " + report::plural(answer.rows.rows.size(), "point") +
                           ". Their numbers are in figure.csv, and --format table prints them."};
  }
  return deliver(answer, delivery);
}

}  // namespace

const Command commands::figure{
    "figure", "draw results or traces for a paper: PDF, SVG, pgfplots, a LaTeX table",
    "figure FOLDER|TRACE... [options]",
    "  flatline figure results/paper --label nfd_e=Chen --columns 2\n"
    "  flatline figure recording.csv.gz                replays the usual detectors first\n"
    "  flatline figure traces/*.csv --detector phi_normal --axis threshold=1,2,4,8,16 \\\n"
    "      --deadlines Mine=mine.csv --out results/paper\n"
    "  flatline figure recording.csv.gz --program 'Mine=./mine' --axis Mine.setting=1,2,4,8\n",
    figure_command};

}  // namespace flatline::cli
