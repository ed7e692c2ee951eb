#include "cli/core/folder.hpp"

#include <filesystem>

#include "base/shell.hpp"
#include "base/shell_path.hpp"
#include "cli/core/down_to.hpp"
#include "cli/core/output.hpp"
#include "cli/core/terminal.hpp"
#include "conclusion/decision.hpp"
#include "conclusion/doubts.hpp"
#include "report/text/conclusion_json.hpp"
#include "results/begun.hpp"
#include "study/older_folder.hpp"
#include "study/plan_facts.hpp"
#include "sweep/rows.hpp"

namespace flatline::cli {
namespace {

std::string comparison(const View& view, const results::ResultsFolder& folder) {
  return "flatline compare " + path_for_shell(view.last_sweep) + " " +
         path_for_shell(folder.path());
}

// A conclusion for other targets or rows must not pass for the choice of this sweep.
void remove_conclusion(const results::ResultsFolder& folder) {
  const std::string path = folder.path() + "/" + report::kConclusionFile;
  std::error_code error;
  if (results::origin_of(path) == results::Origin::own) std::filesystem::remove(path, error);
}

// The rows of a finished folder, judged by the targets of the plan.
int print_stored(const results::ResultsFolder& folder, const sweep::Plan& plan, View view) {
  const auto manifest = value_or_fail(results::read_manifest(folder.path()), kInputOutput);
  study::Judging judging = manifest.engine == study::kReplay
                               ? study::judging_of_replay(plan.base, folder.path())
                               : study::judging_of(plan.base, true);
  if (view.prefer) judging.prefer = view.prefer;
  const study::FolderTable table = table_to_show(folder.path(), plan, judging, view);
  const std::string wide = table.plan->base.down_to && !view.quiet
                               ? remark_on_estimates(table.input.cells, view.prints_rows())
                               : "";
  if (!wide.empty() && !view.summary) print_remark(wide);
  if (view.prints_rows()) print_cells(table, judging, view.format, view.quiet || view.summary);
  if (!view.summary && judging.targets.empty()) return kOk;
  const study::Effort brief{view.jobs, &interrupted(), {}, false, false};
  // The exit code needs no further simulation, unless an older table understates its rates.
  const bool needs_choice = !view.quiet || table.input.source.understates;
  report::Conclusion conclusion =
      view.summary ? whole_conclusion(table, judging, view)
                   : study::conclude(table, judging, needs_choice ? &brief : nullptr);
  if (interrupted())
    fail(kInterrupted, "interrupted; the results are saved in " + folder.path() +
                           ", the same command shows them");
  if (!view.summary) return finish_with(conclusion, view);
  if (!view.command.empty()) conclusion.input.source.command = view.command;
  const std::string page = offer_page(folder.path(), conclusion, view);
  const std::string compare =
      view.last_sweep.empty() ? "" : "\nBefore and now: " + comparison(view, folder);
  print_conclusion(conclusion, page + compare, view);
  if (!wide.empty()) print_remark(wide);
  return finish_with(conclusion, view);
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
  for (const std::string& argument : arguments) line += " " + for_shell(argument);
  return line;
}

std::optional<sweep::Plan> plan_with_doubts(const std::string& folder, bool quiet) {
  std::vector<std::string> doubts;
  std::optional<sweep::Plan> plan = study::plan_in(folder, quiet ? nullptr : &doubts);
  for (const std::string& doubt : doubts) print_remark(doubt);
  return plan;
}

void remark_on_defaults(const std::string& folder) {
  const std::string doubt = study::doubt_on_defaults(folder, study::noted_in(folder).edition);
  if (!doubt.empty()) print_remark(doubt);
}

int show_stored(const results::ResultsFolder& folder, const sweep::Plan& plan, const View& view) {
  const std::string remark = study::remark_on_edition(folder.path());
  // A folder that cannot be written keeps its old texts: its rows are none the worse. One of an
  // earlier flatline stays as it is, so that that can read it.
  const auto before = results::read_file(folder.path() + "/scenario.json");
  if (remark.empty()) (void)folder.renew_texts(plan.base.name, plan.resolved);
  if (remark.empty() && before && before.value() != plan.resolved) remove_conclusion(folder);
  if (!view.quiet) remark_on_defaults(folder.path());
  if (!view.quiet) print_status(folder.path() + " already contains this result");
  if (!view.quiet && !remark.empty()) print_remark(remark);
  // From now on it is the latest; where nothing may be written it is not, and no harm is done.
  std::error_code error;
  std::filesystem::last_write_time(folder.path(), std::filesystem::file_time_type::clock::now(),
                                   error);
  return print_stored(folder, plan, view);
}

int finish_folder(const results::ResultsFolder& folder, const sweep::Plan& plan,
                  const results::FinishedFiles& files, const study::MadeBy& made_by,
                  const View& view) {
  remove_conclusion(folder);
  study::finish_folder(folder, plan, files, made_by);
  return show_new(folder, plan, view);
}

int show_new(const results::ResultsFolder& folder, const sweep::Plan& plan, const View& view) {
  const int code = print_stored(folder, plan, view);
  if (view.quiet || view.summary) return code;
  const auto manifest = value_or_fail(results::read_manifest(folder.path()), kInputOutput);
  print_status("results in " + folder.path() + " (" + manifest.engine +
               (manifest.engine == study::kReplay ? "" : " engine") + ", digest " +
               manifest.digest.substr(0, 12) + "); for the report: flatline report " +
               path_for_shell(folder.path()) +
               (view.last_sweep.empty() ? "" : "; what changed: " + comparison(view, folder)));
  return code;
}

std::string last_sweep_before(const std::string& folder, const sweep::Plan& plan) {
  std::pair<std::filesystem::file_time_type, std::string> last{
      std::filesystem::file_time_type::min(), ""};
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(study::kResults, error)) {
    const auto other = results::read_manifest(entry.path().string());
    if (other && other.value().complete && other.value().name == plan.base.name &&
        other.value().swept == true && entry.path() != folder)
      last = std::max(last, {entry.last_write_time(error), entry.path().string()});
  }
  return last.second;
}

}  // namespace flatline::cli
