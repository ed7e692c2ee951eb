#include "cli/core/folder.hpp"

#include <filesystem>
#include <utility>

#include "base/shell.hpp"
#include "base/shell_path.hpp"
#include "cli/core/down_to.hpp"
#include "cli/core/live_screen.hpp"
#include "cli/core/output.hpp"
#include "cli/core/terminal.hpp"
#include "conclusion/answer.hpp"
#include "folders/older_folder.hpp"
#include "folders/results_folder.hpp"
#include "results/begun.hpp"
#include "results/folder_notes.hpp"
#include "sweep/rows.hpp"

namespace flatline::cli {
namespace {

std::string comparison(const View& view, const results::ResultsFolder& folder) {
  return "flatline compare " + path_for_shell(view.last_sweep) + " " +
         path_for_shell(folder.path());
}

// Lets the library answer the question, and prints the rows, or the summary and its page. Returns
// the exit code.
int show_answer(conclusion::Origin origin, conclusion::Question question,
                const results::ResultsFolder& folder, View view) {
  if (view.prefer) question.prefer = view.prefer;
  question.depth = view.depth();
  question.has_margins = view.has_margins;
  std::string on_estimates;
  LiveScreen screen(view);
  const conclusion::Onlooker onlooker = screen.onlooker([&](const conclusion::MeasuredTable& table) {
    if (table.plan->base.down_to && !view.quiet)
      on_estimates = remark_on_estimates(table.cells, view.prints_rows());
    if (!on_estimates.empty() && !view.summary) print_remark(on_estimates);
    if (view.prints_rows()) print_cells(table, question, view.format, view.quiet || view.summary);
  });
  if (!view.summary && question.targets.empty() && (!question.costs || view.quiet)) {
    measured_table(std::move(origin), question, screen.control(), onlooker);
    return kOk;
  }

  const conclusion::Conclusion conclusion =
      conclusion::answer(std::move(origin), question, screen.control(), onlooker);
  screen.finish();
  if (interrupted())
    fail(kInterrupted, "interrupted; the results are saved in " + folder.path() +
                           ", the same command shows them");
  if (!view.summary) return finish_with(conclusion, view);
  const std::string page = offer_page(folder.path(), conclusion, view);
  const std::string compare =
      view.last_sweep.empty() ? "" : "\nBefore and now: " + comparison(view, folder);
  print_conclusion(conclusion, page + compare, view);
  if (!on_estimates.empty()) print_remark(on_estimates);
  return finish_with(conclusion, view);
}

int print_stored(const results::ResultsFolder& folder, const sweep::Plan& plan, const View& view) {
  conclusion::MeasuredTable table = conclusion::table_of_folder(folder.path(), plan);
  if (!view.command.empty()) table.source.command = view.command;
  conclusion::Question question = table.source.replayed
                                      ? conclusion::question_for_replay(plan.base, folder.path())
                                      : conclusion::question_for(plan.base, true);
  return show_answer(std::move(table), std::move(question), folder, view);
}

// Below the rows. A summary names its page instead.
void say_where(const results::ResultsFolder& folder, const View& view) {
  if (view.quiet || view.summary) return;
  const auto manifest = value_or_fail(results::read_manifest(folder.path()), kInputOutput);
  print_status("results in " + folder.path() + " (" + manifest.engine +
               (manifest.engine == results::kReplay ? "" : " engine") + ", digest " +
               manifest.digest.substr(0, 12) + "); for the report: flatline report " +
               path_for_shell(folder.path()) +
               (view.last_sweep.empty() ? "" : "; what changed: " + comparison(view, folder)));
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
  std::optional<sweep::Plan> plan = folders::plan_in(folder, quiet ? nullptr : &doubts);
  for (const std::string& doubt : doubts) print_remark(doubt);
  return plan;
}

void remark_on_defaults(const std::string& folder) {
  const std::string doubt = folders::doubt_on_defaults(folder, results::noted_in(folder).edition);
  if (!doubt.empty()) print_remark(doubt);
}

int show_stored(const results::ResultsFolder& folder, const sweep::Plan& plan, const View& view) {
  const std::string remark = results::remark_on_edition(folder.path());
  // A folder that cannot be written keeps its old texts: its rows are none the worse. One of an
  // earlier flatline stays as it is, so that that can read it.
  const auto before = results::read_file(folder.path() + "/scenario.json");
  if (remark.empty()) (void)folder.renew_texts(plan.base.name, plan.resolved);
  if (remark.empty() && before && before.value() != plan.resolved)
    folders::remove_conclusion(folder);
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
                  const results::FinishedFiles& files, const folders::MadeBy& made_by,
                  const View& view) {
  folders::finish_folder(folder, plan, files, made_by);
  return show_new(folder, plan, view);
}

int show_new(const results::ResultsFolder& folder, const sweep::Plan& plan, const View& view) {
  const int code = print_stored(folder, plan, view);
  say_where(folder, view);
  return code;
}

int simulate_and_show(folders::Job job, const View& view) {
  const results::ResultsFolder folder = job.folder;
  conclusion::Question question = conclusion::question_for(job.plan.base, true);
  const int code = show_answer(std::move(job), std::move(question), folder, view);
  say_where(folder, view);
  return code;
}

std::string last_sweep_before(const std::string& folder, const sweep::Plan& plan) {
  std::pair<std::filesystem::file_time_type, std::string> last{
      std::filesystem::file_time_type::min(), ""};
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(results::kResults, error)) {
    const auto other = results::read_manifest(entry.path().string());
    if (other && other.value().complete && other.value().name == plan.base.name &&
        other.value().swept == true && entry.path() != folder)
      last = std::max(last, {entry.last_write_time(error), entry.path().string()});
  }
  return last.second;
}

}  // namespace flatline::cli
