// flatline help, and --help of every command.

#include "cli/core/help.hpp"

#include <algorithm>
#include <array>
#include <iostream>
#include <optional>
#include <sstream>

#include "base/layout.hpp"
#include "cli/core/add_ons.hpp"
#include "cli/core/terminal.hpp"
#include "flatline/base/check.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr std::array kExitCodes{
    ExitCode{kOk, "done"},
    ExitCode{kFailed, "the run failed"},
    ExitCode{kUsage, "the command line is wrong"},
    ExitCode{kInvalid, "a scenario, a trace or a configuration is invalid"},
    ExitCode{kInputOutput, "a file cannot be read or written"},
    ExitCode{kIncomplete, "some of the work is not done yet (merge)"},
    ExitCode{kTargetsNotMet,
             "a requirement is not met: no setting clearly meets the targets, compare --fail-if, "
             "bound --at-most, check, verify, a product that cannot work"},
    ExitCode{kCannotTell,
             "check cannot tell whether the targets are met, or verify whether a folder repeats"},
    ExitCode{kTryAgain, "ended by SIGTERM; the same command continues the work"},
    ExitCode{kInterrupted, "interrupted; the same command continues the work"}};

constexpr const char* kHelpFormats = "text|man|markdown";

// The first help tells one story. A step is left out if the program lacks its command.
struct FirstStep {
  const char *command, *heading, *examples;
};
constexpr std::array kFirstSteps{
    FirstStep{"sweep", "Describe your cluster in scenario.json, and sweep it:",
              "flatline init\nflatline sweep scenario.json --within 10s --at-most 1/month\n"},
    FirstStep{"tune", "For a known product, or from a log, you need no scenario:",
              "flatline tune kubernetes --within 60s --at-most 1/month\n"
              "flatline tune ping.txt --within 10s --at-most 1/month\n"},
    FirstStep{"check", "In CI, hold a configuration against your limits:",
              "flatline check sentinel.conf --within 40s\n"}};
constexpr std::array kNextCommands{"timeline", "explain", "list"};

constexpr const char* kPurpose =
    "flatline simulates a cluster, and finds the heartbeat interval and the timeout that meet your "
    "limits on detection time and false alarms.\n\n"
    "Usage: flatline COMMAND [arguments]\n\n";

// Where help_of wants what --help would print.
std::optional<CommandHelp>* wanted_help = nullptr;

OptionHelp help_of(const po::option_description& option) {
  OptionHelp help;
  help.name = option.long_name();
  const std::string shown = option.format_name();  // "-j [ --jobs ]"
  if (shown.size() > 1 && shown[1] != '-') help.letter = shown.substr(1, 1);
  help.meaning = option.description();
  // "auto|event|stream (=auto)"
  help.value = option.format_parameter();
  const std::size_t usual = help.value.find(" (=");
  if (usual == std::string::npos) return help;
  help.usual = help.value.substr(usual + 3, help.value.size() - usual - 4);
  help.value.resize(usual);
  return help;
}

std::string examples_text(const std::string& examples, std::size_t width) {
  std::string out;
  for (const auto& [command, remark] : examples_in(examples)) {
    if (!remark.empty()) out += layout::paragraph(remark, width, "  # ");
    out += layout::command(command, width, 2);
  }
  return out;
}

void print_help(const CommandHelp& help, std::size_t indent) {
  const std::size_t width = terminal_width();
  std::cout << layout::paragraph(help.command.summary, width) << "\n"
            << layout::paragraph("Usage: flatline " + std::string(help.command.usage), width);
  if (!help.examples.empty()) std::cout << "\nExamples:\n" << examples_text(help.examples, width);
  std::cout << "\nOptions:\n";
  for (const OptionHelp& option : help.options)
    std::cout << layout::entry("  " + head_of(option), meaning_of(option), indent, width);
}

void print_short_help(const CommandHelp& whole) {
  const ShortHelp& chosen = whole.command.short_help;
  CommandHelp help{whole.command, {}, chosen.examples};
  std::size_t longest = 0;
  std::istringstream lines(chosen.options);
  for (std::string name, meaning; std::getline(lines >> name >> std::ws, meaning);) {
    const auto option = std::find_if(whole.options.begin(), whole.options.end(),
                                     [&](const OptionHelp& one) { return one.name == name; });
    FLATLINE_CHECK(option != whole.options.end(), "a short help names options of its command");
    help.options.push_back({name, option->letter, option->value, "", meaning});
    longest = std::max(longest, head_of(*option).size());
  }
  print_help(help, longest + 4);
  const std::string rest = "All options and more examples: flatline help ";
  std::cout << "\n" << layout::paragraph(rest + whole.command.name + " --all", terminal_width());
}

}  // namespace

std::vector<HelpExample> examples_in(const std::string& examples) {
  std::vector<HelpExample> out;
  std::string command;
  std::istringstream lines(examples);
  for (std::string line; std::getline(lines, line);) {
    command += line.substr(line.find_first_not_of(' '));
    if (command.ends_with('\\')) {
      command.pop_back();
      continue;
    }
    const std::size_t gap = command.find("   ");
    const std::size_t remark = std::min(command.find_first_not_of(' ', gap), command.size());
    out.push_back({command.substr(0, gap), command.substr(remark)});
    command.clear();
  }
  return out;
}

std::string first_help(std::size_t width) {
  constexpr std::size_t kIndent = 13;
  std::string out = layout::lines(kPurpose, width);
  for (const FirstStep& step : kFirstSteps) {
    if (find_command(step.command) != nullptr)
      out += layout::paragraph(step.heading, width) + examples_text(step.examples, width) + "\n";
  }
  out += layout::entry("  --within", "how soon 99 % of crashes must be detected", kIndent, width) +
         layout::entry("  --at-most", "how many false alarms each node may have", kIndent, width) +
         "\nOther useful commands:\n";
  for (const char* name : kNextCommands) {
    if (const Command* const command = find_command(name))
      out += layout::entry(std::string("  ") + name, command->summary, kIndent, width);
  }
  return out + layout::lines(
                   "\nThe options of a command: flatline COMMAND --help\n"
                   "All commands and exit codes: flatline help\n",
                   width);
}

std::string overview(std::size_t width) {
  std::string out = layout::lines(kPurpose, width);
  std::size_t longest = 0;
  for (const Command* command : all_commands())
    longest = std::max(longest, std::string(command->name).size());
  for (const add_on::CommandGroup& group : add_on::command_groups()) {
    out += layout::paragraph(std::string(group.heading) + ":", width);
    for (const Command* command : group.commands)
      out += layout::entry(std::string("  ") + command->name, command->summary, longest + 5, width);
    out += "\n";
  }
  out += layout::lines(
      "A TIME is written 30s, 1m30s or \"1.5 min\", a RATE 1/month, \"3 per 90 days\" or "
      "\"20 a week\".\n"
      "Every command takes --color auto|always|never (errors on a terminal are coloured; NO_COLOR "
      "is honoured). Text fits the terminal, or COLUMNS.\n"
      "Data goes to stdout, everything else to stderr. Exit codes:\n",
      width);
  for (const ExitCode& one : kExitCodes)
    out += layout::entry("  " + std::to_string(one.code), one.meaning, 8, width);
  return out;
}

namespace {

int help_command(const Command& self, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("format", takes(kHelpFormats)->default_value("text"),
                        "text for a terminal, or all commands for man or as Markdown")(
      "all", "show every option of a command, not only the main ones");
  po::variables_map values;
  if (!parse(self, arguments, options, {"command"}, values)) return kOk;
  const std::string name = option_or(values, "command");
  if (const std::string format = word_of(values, "format", kHelpFormats); format != "text") {
    if (!name.empty()) fail(kUsage, "the manual page covers all commands; expected no name");
    std::cout << (format == "man" ? manual_page() : commands_page());
    return kOk;
  }
  if (name.empty()) {
    std::cout << overview(terminal_width());
    return kOk;
  }
  Arguments meant = add_on::meant_command({name});
  meant.emplace_back("--help");
  if (values.contains("all")) meant.emplace_back("--all");
  const Command* command = find_command(meant.front());
  return command->run(*command, {meant.begin() + 1, meant.end()});
}

}  // namespace

std::span<const Command* const> all_commands() {
  static const std::vector<const Command*> kCommands = [] {
    std::vector<const Command*> all;
    for (const add_on::CommandGroup& group : add_on::command_groups())
      all.insert(all.end(), group.commands.begin(), group.commands.end());
    return all;
  }();
  return kCommands;
}

const Command* find_command(const std::string& name) {
  for (const Command* command : all_commands()) {
    if (command->name == name) return command;
  }
  return nullptr;
}

std::string head_of(const OptionHelp& option) {
  return (option.letter.empty() ? "" : "-" + option.letter + ", ") + "--" + option.name +
         (option.value.empty() ? "" : " " + option.value);
}

std::string meaning_of(const OptionHelp& option) {
  return option.meaning + (option.usual.empty() ? "" : " (default: " + option.usual + ")");
}

CommandHelp help_of(const Command& command, const std::string& topic) {
  std::optional<CommandHelp> help;
  wanted_help = &help;
  command.run(command, topic.empty() ? Arguments{"--help"} : Arguments{topic, "--help"});
  wanted_help = nullptr;
  return std::move(help).value();
}

void give_help(const Command& command, const po::options_description& options, bool in_full) {
  constexpr std::size_t kIndent = 29;
  CommandHelp help{command, {}, command.examples};
  if (command.short_help.examples != nullptr) help.examples.insert(0, command.short_help.examples);
  for (const auto& option : options.options()) help.options.push_back(help_of(*option));
  if (wanted_help != nullptr) {
    *wanted_help = std::move(help);
  } else if (!in_full && command.short_help.options != nullptr) {
    print_short_help(help);
  } else {
    print_help(help, kIndent);
  }
}

std::span<const ExitCode> exit_codes() {
  return kExitCodes;
}

const Command commands::help{
    "help", "list all commands and exit codes, or show the help of one", "help [COMMAND] [options]",
    "  flatline help tune\n  flatline help tune --all\n  flatline help --format man | man -l -\n",
    help_command};

}  // namespace flatline::cli
