#pragma once
// What the program says of its commands, from the options that they are made of: for a terminal,
// for the manual page and for completion.

#include <span>
#include <string>
#include <vector>

#include "cli/core/command.hpp"

namespace flatline::cli {

struct OptionHelp {
  std::string name;     ///< "jobs"
  std::string letter;   ///< "j", or empty.
  std::string value;    ///< "N"; empty for one that takes none.
  std::string usual;    ///< The value where it is not given; empty if the meaning says it.
  std::string meaning;  ///< "threads (default: all cores)"
};

/// "-j, --jobs N"
std::string head_of(const OptionHelp& option);
/// What it does, and what holds without it.
std::string meaning_of(const OptionHelp& option);

struct CommandHelp {
  Command command;
  std::vector<OptionHelp> options;
  std::string examples;
};

struct HelpExample {
  std::string command, remark;
};
/// Each line of `examples` is a command; after three blanks or more, a remark may follow.
std::vector<HelpExample> examples_in(const std::string& examples);

/// Every command, in the order of the help.
std::span<const Command* const> all_commands();
/// The command of that name, or nullptr.
const Command* find_command(const std::string& name);

/// The help of a command; `topic` is one with options of its own, for `explain`.
CommandHelp help_of(const Command& command, const std::string& topic = {});

/// What --help does: prints the help, or gives it to help_of. Without `in_full`, a command that
/// has a short help prints that.
void give_help(const Command& command, const boost::program_options::options_description& options,
               bool in_full);

/// What `flatline --help` prints: the main commands, within 40 lines.
std::string first_help(std::size_t width);
/// What `flatline help` prints: all commands and exit codes.
std::string overview(std::size_t width);

struct ExitCode {
  int code;
  const char* meaning;
};
std::span<const ExitCode> exit_codes();

/// The manual page, for `man`.
std::string manual_page();
/// The same as Markdown: docs/reference/commands.md.
std::string commands_page();

}  // namespace flatline::cli
