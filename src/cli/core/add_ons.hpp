#pragma once
// Declares the hooks through which the core commands reach the optional ones. whole_program.cpp
// defines them for flatline, and core_program.cpp for flatline-core.

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cli/core/command.hpp"
#include "sweep/plan.hpp"

namespace flatline::cli::add_on {

struct CommandGroup {
  const char* heading;
  std::vector<const Command*> commands;
};
/// The commands of this program, in the order of the help.
const std::vector<CommandGroup>& command_groups();

/// The topics of `explain` that take options of their own.
std::span<const Topic> topics_with_options();

/// The command line as it was meant, if its first word is no command. Throws Failure(kUsage).
Arguments meant_command(const Arguments& arguments);

/// The KEY with which --set changes what the user calls `name` in `input`; empty if there is none.
std::string set_by(const std::string& input, const std::string& name);

/// Whether the product for a service of one's own has this setting.
bool is_setting_of_own_service(const std::string& name);

/// If the scenario file stores a replay: repeats it, and gives the exit code. `values` are those of
/// run or sweep.
std::optional<int> repeat_replay(const boost::program_options::variables_map& values);

/// Writes the heartbeats of the first pair. Returns whether a crash cut them short.
bool write_recording(const std::string& path, const sweep::World& world);

/// `observer` learns how far each long file has been read; null removes it.
void observe_reading(void (*observer)(const std::string& path, double share));

}  // namespace flatline::cli::add_on
