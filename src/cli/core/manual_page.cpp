// flatline(1) and the reference page of commands, from the help of every command.

#include <cctype>
#include <string_view>

#include "build_info.hpp"
#include "cli/core/add_ons.hpp"
#include "cli/core/help.hpp"
#include "report/html/page_of_charts.hpp"

namespace flatline::cli {

namespace {

// Text that man shows as it is.
std::string roff(const std::string& text) {
  std::string out;
  for (const char c : text) {
    const bool begins_line = out.empty() || out.back() == '\n';
    if (begins_line && (c == '.' || c == '\'')) out += "\\&";
    if (c == '\\') {
      out += "\\e";
    } else if (c == '-') {
      out += "\\-";  // A hyphen could not be copied into a shell.
    } else if (c == '\'') {
      out += "\\(aq";
    } else if (c == '^') {
      out += "\\(ha";
    } else if (c == '~') {
      out += "\\(ti";
    } else if (c == '`') {
      out += "\\(ga";
    } else {
      out += c;
    }
  }
  return out;
}

std::string section(const std::string& name) {
  return ".SH " + name + "\n";
}

std::string paragraph(const std::string& text) {
  return ".PP\n" + roff(text) + "\n";
}

// A word in bold, and what it means, indented.
std::string entry(const std::string& word, const std::string& meaning) {
  return ".TP\n\\fB" + roff(word) + "\\fR\n" + roff(meaning) + "\n";
}

std::string about(const CommandHelp& help, const std::string& name) {
  std::string out = ".SS flatline " + roff(name) + "\n" + roff(help.command.summary) + "\n";
  out += ".PP\n\\fBflatline " + roff(help.command.usage) + "\\fR\n";
  for (const OptionHelp& option : help.options) {
    if (option.name != "help") out += entry(head_of(option), meaning_of(option));
  }
  if (help.examples.empty()) return out;
  return out + ".PP\nExamples:\n.PP\n.nf\n" + roff(help.examples) + ".fi\n";
}

std::string markdown_about(const CommandHelp& help, const std::string& name) {
  report::ChartPage page;
  page.title = name;
  std::string summary = help.command.summary;
  summary.front() = static_cast<char>(std::toupper(summary.front()));
  page.summary = {summary + ".", "Usage: `flatline " + std::string(help.command.usage) + "`"};
  report::PageTable table;
  table.columns = {"option", "meaning"};
  for (const OptionHelp& option : help.options) {
    if (option.name != "help")
      table.rows.push_back({"`" + head_of(option) + "`", meaning_of(option)});
  }
  if (!table.rows.empty()) page.tables = {table};
  std::string out =
      "\n" + report::markdown(page) + (help.examples.empty() ? "" : "\nExamples:\n\n");
  for (const auto& [command, remark] : examples_in(help.examples))
    out += "- `" + command + (remark.empty() ? "`\n" : "` (" + remark + ")\n");
  return out;
}

// Every command, and every topic of `explain` that has options of its own.
std::string about_each(std::string (*write)(const CommandHelp&, const std::string&)) {
  std::string out;
  for (const Command* command : all_commands()) {
    out += write(help_of(*command), command->name);
    if (std::string_view(command->name) != "explain") continue;
    for (const Topic& topic : add_on::topics_with_options())
      out += write(help_of(*command, topic.name), "explain " + std::string(topic.name));
  }
  return out;
}

}  // namespace

std::string commands_page() {
  std::string out = R"(# Commands

Every command of flatline with all its options. `flatline help --format markdown` prints this page,
and `flatline help COMMAND --all` prints one section of it.

- A SCENARIO is a [scenario file](scenario.md), a product (`flatline list systems`), a scenario that
  comes with flatline (`flatline list scenarios`), or `-` for standard input.
- A TIME is written `30s`, `1m30s` or `"1.5 min"`, and a RATE `1/month` or `"3 per 90 days"`.
- Every command takes `--help` and `--color auto|always|never`.
- Data goes to stdout, everything else to stderr. The [exit codes](#exit-codes) are at the end.
)";
  for (const add_on::CommandGroup& group : add_on::command_groups()) {
    out += "\n**" + std::string(group.heading) + "**\n\n";
    for (const Command* command : group.commands)
      out += std::string("- [") + command->name + "](#" + command->name + "): " + command->summary +
             "\n";
  }
  out += about_each(markdown_about) + "\n## Exit codes\n\n| code | meaning |\n|---:|---|\n";
  for (const ExitCode& one : exit_codes())
    out += "| " + std::to_string(one.code) + " | " + one.meaning + " |\n";
  return out;
}

std::string manual_page() {
  std::string out = ".TH FLATLINE 1 \"\" \"flatline " FLATLINE_VERSION "\" \"User Commands\"\n";
  out += ".nh\n.ad l\n";  // Words of a command line are not taken apart.
  out += section("NAME") + "flatline \\- find heartbeat settings by simulation\n";
  out += section("SYNOPSIS") + "\\fBflatline\\fR \\fICOMMAND\\fR [arguments]\n";
  out += section("DESCRIPTION") +
         roff(
             "flatline simulates a cluster, runs failure detectors against it, and weighs how soon "
             "a crash is detected against false alarms.\n");
  out += paragraph(
      "Where a command takes a scenario, it takes a file, the name of a product (flatline list "
      "systems), the name of a scenario that comes with flatline (flatline list scenarios), or - "
      "for standard input.");
  out += paragraph(
      "Data goes to stdout, everything else to stderr. Every command takes --color "
      "auto|always|never and --help.");
  out += section("COMMANDS");
  out += about_each(about);
  out += section("EXIT STATUS");
  for (const ExitCode& one : exit_codes()) out += entry(std::to_string(one.code), one.meaning);
  out += section("ENVIRONMENT") + entry("NO_COLOR", "if it is not empty, errors are not coloured");
  out += entry("SLURM_ARRAY_TASK_ID, JOB_COMPLETION_INDEX, PARALLEL_SEQ",
               "sets the part of the work that --shard auto/N does");
  out +=
      section("FILES") +
      entry(
          "results/",
          "folder in which run and sweep keep results, below the folder in which they are started");
  out += entry("../share/flatline/scenarios, relative to the folder of the program",
               "copies of the scenarios that are built into flatline");
  out += entry("../share/doc/flatline, relative to the same folder", "the manuals");
  return out;
}

}  // namespace flatline::cli
