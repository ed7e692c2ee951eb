#include "cli/core/view.hpp"

#include <iostream>

#include "cli/core/command.hpp"
#include "cli/core/file_options.hpp"
#include "cli/core/output.hpp"
#include "cli/core/pictures.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "conclusion/decision.hpp"
#include "flatline/base/shell.hpp"
#include "flatline/report/text.hpp"
#include "flatline/results/own_files.hpp"
#include "report/text/summary_lead.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

void add_view_options(po::options_description& options) {
  options.add_options()("summary",
                        "print the conclusion on one screen, and write report.html into the "
                        "results folder (default on a terminal)")(
      "all", "print every row, and write no page (default in a pipe, and with --format)");
  add_format(options);
}

View view_of(const po::variables_map& values) {
  if (values.contains("summary") && values.contains("all"))
    fail(kUsage, "--summary and --all contradict each other; expected one of them");
  const bool is_for_reader =
      !values.contains("all") && values["format"].defaulted() && is_terminal(Stream::out);
  return {format_of(values),
          values.contains("quiet"),
          values.contains("summary") || is_for_reader,
          jobs_of(values),
          {},
          !values.contains("no-margins")};
}

void add_margins_option(po::options_description& options) {
  options.add_options()("no-margins",
                        "do not search how much worse the faults may be; that saves some seconds");
}

void add_doubts(report::Conclusion& conclusion, const study::ScenarioOrigin& origin,
                const sweep::Plan& plan, const study::Judging& judging, View& view) {
  if (!view.prints_rows() && is_terminal(Stream::out)) {
    view.width_of_choice = terminal_width(Stream::out);
    print_as("table", report::summary_lead(conclusion, *view.width_of_choice));
    std::cout.flush();
  }
  ProgressMeter own(view.quiet);
  ProgressMeter& meter = view.meter != nullptr ? *view.meter : own;
  meter.enter(1, "trying worse faults");
  const auto advance = [&](double done) { meter.advance(done); };
  conclusion.doubts = study::doubts_of(origin, conclusion, plan, judging,
                                       {view.jobs, &interrupted(), advance, view.has_margins});
  meter.finish();
}

void print_conclusion(const report::Conclusion& conclusion, const std::string& last_lines,
                      const View& view) {
  if (!view.prints_rows()) {
    const std::size_t width = view.width_of_choice.value_or(terminal_width(Stream::out));
    const std::size_t shown =
        view.width_of_choice ? report::summary_lead(conclusion, width).size() : 0;
    print_as("table", report::summary_text(conclusion, width).substr(shown));
    if (!last_lines.empty()) print_text(last_lines);
  } else if (!view.quiet) {
    print_remark(report::summary_text(conclusion, terminal_width(Stream::err)) + last_lines);
  }
}

int finish_with(const report::Conclusion& conclusion, const View& view) {
  if (conclusion.asked.limits.empty()) return kOk;
  if (!view.summary && !view.quiet) print_remark(study::outcome_of(conclusion).sentence);
  return conclusion.meeting > 0 ? kOk : kTargetsNotMet;
}

std::string offer_page(const std::string& folder, const report::Conclusion& conclusion,
                       const View& view) {
  // The page of so many rows takes some seconds.
  constexpr std::uint64_t kMostRows = 20'000;
  const std::string command = "flatline report " + for_shell(folder);
  if (conclusion.grid.rows > kMostRows) {
    return "The page of " + report::plural(conclusion.grid.rows, "row") +
           " takes a while. To make it: " + command;
  }
  const std::string page = folder + "/report.html";
  if (!results::check_replaceable(page))
    return "No page: " + page + " is yours, or was changed. Move it away, then: " + command;
  try {
    const report::WrittenPage written = study::write_report(folder, conclusion);
    tell_of(written.files, view.quiet);
    write_pngs(folder, written.files, view.quiet);
    return "Curves: " + written.html;
  } catch (const Failure&) {
    // The results are safe, so their conclusion should not be lost with the page.
    print_conclusion(conclusion, "", view);
    throw;
  }
}

}  // namespace flatline::cli
