// Shows finished results as a conclusion with a page, and derives the exit code from the targets.
#include "cli/core/view.hpp"

#include <unistd.h>

#include <filesystem>
#include <iostream>
#include <utility>

#include "base/shell_path.hpp"
#include "cli/core/command.hpp"
#include "cli/core/estimate.hpp"
#include "cli/core/file_options.hpp"
#include "cli/core/output.hpp"
#include "cli/core/pictures.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "conclusion/decision.hpp"
#include "conclusion/findings.hpp"
#include "conclusion/further_crashes.hpp"
#include "conclusion/two_sweeps.hpp"
#include "conclusion/whole_curves.hpp"
#include "flatline/base/text.hpp"
#include "flatline/report/text.hpp"
#include "flatline/results/own_files.hpp"
#include "flatline/results/sha256.hpp"
#include "report/input/facts.hpp"
#include "story/story.hpp"
#include "study/listed_alarm.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

constexpr const char* kPreferenceWords = "fast|quiet|cheap";

void add_prefer_option(po::options_description& options) {
  options.add_options()("prefer", takes(kPreferenceWords),
                        "which of the suitable settings to recommend: fast (detects crashes "
                        "soonest), quiet (fewest false alarms) or cheap (fewest messages)");
}

std::optional<Preference> preference_of(const po::variables_map& values) {
  if (!values.contains("prefer")) return std::nullopt;
  const std::string word = word_of(values, "prefer", kPreferenceWords);
  return word == "fast"    ? Preference::fast
         : word == "quiet" ? Preference::quiet
                           : Preference::cheap;
}

void add_why_option(po::options_description& options) {
  options.add_options()("why",
                        "print the conclusion, and below it the figures and remarks of the page");
}

void add_view_options(po::options_description& options) {
  add_prefer_option(options);
  options.add_options()("summary",
                        "print the conclusion on one screen, and write report.html into the "
                        "results folder (default on a terminal)")(
      "all", "print every row, and write no page (default in a pipe, and with --format)");
  add_why_option(options);
  add_format(options);
}

View view_of(const po::variables_map& values) {
  const std::optional<std::string> summary = first_given(values, {"summary", "why"});
  if (summary && values.contains("all"))
    fail(kUsage, *summary + " and --all contradict each other; expected one of them");
  const bool is_for_reader =
      !values.contains("all") && values["format"].defaulted() && is_terminal(Stream::out);
  View view{format_of(values), values.contains("quiet"), summary || is_for_reader,
            jobs_of(values),   preference_of(values),    !values.contains("no-margins")};
  view.tells_why = values.contains("why");
  view.chooses = view.summary || values.contains("estimate");
  return view;
}

void add_margins_option(po::options_description& options) {
  options.add_options()("no-margins",
                        "do not search how much worse the faults may be; that saves some seconds");
}

void add_headroom_option(po::options_description& options) {
  options.add_options()(
      "headroom", takes("FACTOR"),
      "choose a setting that still meets the targets if all faults are so many "
      "times as frequent and as long: 1.5, or none (default: as the scenario says)");
}

void take_headroom(const std::string& given, std::optional<double>& headroom) {
  constexpr double kMost = 10;
  if (given.empty()) return;
  if (given == "none") return headroom.reset();
  const auto factor = parse_number(given);
  if (!factor || !(factor.value() >= 1 && factor.value() <= kMost))
    fail(kUsage, "--headroom " + given + ": expected a factor from 1 to 10, such as 1.5, or none");
  headroom = factor.value();
}

study::FolderTable table_to_show(const std::string& folder, std::optional<sweep::Plan> plan,
                                 const study::Judging& judging, const View& view) {
  constexpr double kShareOfWait = 0.3, kShareOfCrashes = 0.5;
  ProgressMeter own(view.quiet);
  ProgressMeter& meter = view.meter != nullptr ? *view.meter : own;
  const auto announce = [&](const std::string& down_to) {
    if (!view.quiet)
      print_remark("Some alarms are too rare to count. Estimating down to " + down_to +
                   "; Ctrl-C is safe.");
    catch_signals();
    meter.restart_clock();
    meter.enter(view.summary ? kShareOfWait : 1, "estimating rare false alarms");
  };
  study::FolderTable table = with_needed_estimate(
      study::counted_table(folder, std::move(plan)), judging, view.chooses,
      {view.jobs, &interrupted(), [&](double done) { meter.advance(done); }}, announce);
  meter.finish();
  bool has_begun = false;
  add_further_crashes(table, judging, {view.jobs, &interrupted(), [&](double done) {
                                         if (!std::exchange(has_begun, true))
                                           meter.enter(kShareOfCrashes, "timing more crashes");
                                         meter.advance(done);
                                       }});
  meter.finish();
  // Scripts take estimate.csv where it exists, so it must not outlive the estimate.
  const results::OwnFiles files(folder, "estimate");
  const std::string path = folder + "/" + report::kEstimateFile;
  if (table.estimate.empty()) {
    std::error_code error;
    if (results::origin_of(path) == results::Origin::own) std::filesystem::remove(path, error);
  } else if (const auto written = files.add({{report::kEstimateFile, table.estimate, true}})) {
    tell_of(written.value(), view.quiet);
    // An earlier flatline must still be able to read the manifest of its own edition.
    table.manifest.estimate_sha256 = results::sha256_hex(table.estimate);
    if (table.manifest.edition == results::kEdition)
      std::ignore = results::write_file(folder + "/manifest.json", to_json(table.manifest));
  } else if (::access(folder.c_str(), W_OK) == 0) {
    fail(kInputOutput, written.problems());
  }
  return table;
}

report::Conclusion whole_conclusion(const study::FolderTable& table, const study::Judging& judging,
                                    View& view) {
  const std::string& folder = table.folder;
  const std::optional<sweep::Plan>& plan = table.plan;
  ProgressMeter own(view.quiet);
  ProgressMeter& meter = view.meter != nullptr ? *view.meter : own;
  study::Effort effort{view.jobs, &interrupted(), [&](double done) { meter.advance(done); },
                       view.has_margins};
  std::optional<study::KeptFindings> kept;
  if (plan) effort.findings = &kept.emplace(folder, *plan, judging).findings();
  // Only the progress line needs these shares.
  study::PlannedConclusion work{1, 1, 1};
  if (plan && !view.quiet && !table.input.source.replayed)
    work = study::planned_conclusion(as_concluded(*plan, view), view.has_margins);
  meter.enter(work.choice / std::max(1.0, work.all()), "looking for headroom");
  report::Conclusion conclusion = study::conclude(table, judging, &effort);
  meter.finish();
  if (!plan || interrupted()) return conclusion;
  if (!view.last_sweep.empty())
    view.earlier = study::earlier_sweep(view.last_sweep, conclusion, {view.jobs, &interrupted()});
  view.story = story::story_for_page(folder, *plan, conclusion, view.jobs, &interrupted());
  if (!view.prints_rows() && view.story.is_of_run)
    print_as("table", report::story_text(view.story, terminal_width(Stream::out)) + "\n");
  // A terminal gets each part of the screen as soon as it is known.
  const auto show = [&](auto text_of) {
    if (view.prints_rows() || !is_terminal(Stream::out) || interrupted()) return;
    meter.finish();
    if (!view.width_of_choice) view.width_of_choice = terminal_width(Stream::out);
    const std::string text = text_of(conclusion, *view.width_of_choice, view.earlier);
    print_as("table", text.substr(std::exchange(view.printed, text.size())));
    std::cout.flush();
  };
  show(report::screen_lead);
  meter.enter(work.curves / std::max(1.0, work.curves + work.margins), "measuring the curves");
  add_curves(conclusion, table, judging, effort);
  meter.enter(1, "trying worse faults");
  study::add_doubts(conclusion, *plan, judging, effort, [&] { show(report::screen_text); });
  meter.finish();
  show(report::screen_text);
  if (!interrupted()) kept->keep();
  return conclusion;
}

void print_conclusion(const report::Conclusion& conclusion, const std::string& last_lines,
                      const View& view) {
  const std::size_t width =
      view.width_of_choice.value_or(terminal_width(view.prints_rows() ? Stream::err : Stream::out));
  const std::string text = report::screen_text(conclusion, width, view.earlier) +
                           (view.tells_why ? "\n" + report::details_text(conclusion, width)
                            : view.quiet   ? ""
                                           : "--why tells the rest.\n");
  if (!view.prints_rows()) {
    print_as("table", text.substr(view.printed));
    if (!last_lines.empty()) print_text(last_lines);
  } else if (!view.quiet) {
    print_remark(text + last_lines);
  }
}

int finish_with(const report::Conclusion& conclusion, const View& view) {
  if (conclusion.asked.limits.empty()) return kOk;
  if (!view.summary && !view.quiet) print_remark(study::outcome_of(conclusion).sentence);
  return conclusion.meeting > 0 ? kOk : kTargetsNotMet;
}

report::WrittenPage write_page(const std::string& folder, const report::Conclusion& conclusion,
                               const View& view) {
  auto written = study::write_page_with_beats(folder, conclusion, view.story);
  // The results are safe, so their conclusion should not be lost with the page.
  if (!written && view.summary) print_conclusion(conclusion, "", view);
  return value_or_fail(std::move(written), kInputOutput);
}

std::string page_line(const report::WrittenPage& page, const View& view) {
  return (view.story.is_of_run ? "Page: " : "Curves: ") + page.html;
}

std::string offer_page(const std::string& folder, const report::Conclusion& conclusion,
                       const View& view) {
  // The page of so many rows takes some seconds.
  constexpr std::uint64_t kMostRows = 20'000;
  const std::string command = "flatline report " + path_for_shell(folder);
  if (conclusion.grid.rows > kMostRows) {
    return "The page of " + report::plural(conclusion.grid.rows, "row") +
           " takes a while. To make it: " + command;
  }
  const std::string page = folder + "/report.html";
  if (!results::check_replaceable(page))
    return "No page: " + page + " is yours, or was changed. Move it away, then: " + command;
  const report::WrittenPage written = write_page(folder, conclusion, view);
  tell_of(written.files, view.quiet);
  write_pngs(folder, written.files, view.quiet, view.jobs);
  return page_line(written, view);
}

}  // namespace flatline::cli
