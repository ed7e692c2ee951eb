#include "cli/folder.hpp"

#include <filesystem>

#include "cli/output.hpp"
#include "cli/terminal.hpp"
#include "flatline/results/begun.hpp"
#include "flatline/shards/submit.hpp"
#include "flatline/sweep/rows.hpp"

namespace flatline::cli {
namespace {

// The rows of a finished folder, judged by the targets of the plan.
int print_stored(const results::ResultsFolder& folder, const sweep::Plan& plan,
                 const std::string& format, bool quiet) {
  const auto manifest = value_or_fail(results::read_manifest(folder.path()), kInputOutput);
  return print_cells(folder.path() + "/cells.csv",
                     study::judging_of(plan.base, manifest.engine != study::kReplay), format,
                     quiet);
}

}  // namespace

void add_detection_option(boost::program_options::options_description& options) {
  options.add_options()(
      kNoDetection, "leave out detection.csv, the largest table; the report then lacks one chart");
}

bool left_out_detection(const sweep::Plan& plan, const results::ResultsFolder& folder) {
  const auto begun = results::read_begun(folder.path());
  return (begun && !begun->with_detection) || sweep::lacks_detection(plan, folder);
}

std::string command_line(const Command& command, const Arguments& arguments) {
  std::string line = "flatline " + std::string(command.name);
  for (const std::string& argument : arguments) line += " " + study::for_shell(argument);
  return line;
}

int show_stored(const results::ResultsFolder& folder, const sweep::Plan& plan,
                const std::string& format, bool quiet) {
  const std::string remark = study::remark_on_edition(folder.path());
  // A folder that cannot be written keeps its old texts: its rows are none the worse. One of an
  // earlier flatline stays as it is, so that that can read it.
  if (remark.empty()) (void)folder.renew_texts(plan.base.name, plan.resolved);
  if (!quiet) print_remark(folder.path() + " already contains this result");
  if (!quiet && !remark.empty()) print_remark(remark);
  // From now on it is the latest; where nothing may be written it is not, and no harm is done.
  std::error_code error;
  std::filesystem::last_write_time(folder.path(), std::filesystem::file_time_type::clock::now(),
                                   error);
  return print_stored(folder, plan, format, quiet);
}

int finish_folder(const results::ResultsFolder& folder, const sweep::Plan& plan,
                  const results::FinishedFiles& files, const study::MadeBy& made_by,
                  const std::string& format, bool quiet) {
  study::finish_folder(folder, plan, files, made_by);
  return show_new(folder, plan, format, quiet);
}

int show_new(const results::ResultsFolder& folder, const sweep::Plan& plan,
             const std::string& format, bool quiet) {
  const int code = print_stored(folder, plan, format, quiet);
  if (quiet) return code;
  const auto manifest = value_or_fail(results::read_manifest(folder.path()), kInputOutput);
  print_remark("results in " + folder.path() + " (" + manifest.engine +
               (manifest.engine == study::kReplay ? "" : " engine") + ", digest " +
               manifest.digest.substr(0, 12) + "); for the report: flatline report " +
               study::for_shell(folder.path()));
  return code;
}

}  // namespace flatline::cli
