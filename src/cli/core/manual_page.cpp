// flatline(1), from the help of every command.

#include <string_view>

#include "build_info.hpp"
#include "cli/core/add_ons.hpp"
#include "cli/core/help.hpp"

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

}  // namespace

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
  for (const Command* command : all_commands()) {
    out += about(help_of(*command), command->name);
    if (std::string_view(command->name) != "explain") continue;
    for (const Topic& topic : add_on::topics_with_options())
      out += about(help_of(*command, topic.name), "explain " + std::string(topic.name));
  }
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
