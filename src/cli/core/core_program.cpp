// flatline-core: the commands of the core and nothing else (cli/core/add_ons.hpp). The tests of the
// core run this program, so that they need no other group.

#include "cli/core/add_ons.hpp"
#include "cli/core/help.hpp"

namespace flatline::cli {

const std::vector<add_on::CommandGroup>& add_on::command_groups() {
  namespace c = commands;
  static const std::vector<CommandGroup> kGroups{
      {"Commands",
       {&c::init, &c::sweep, &c::run, &c::timeline, &c::report, &c::validate, &c::schema,
        &c::version, &c::help}}};
  return kGroups;
}

std::span<const Topic> add_on::topics_with_options() {
  return {};
}

Arguments add_on::meant_command(const Arguments& arguments) {
  if (find_command(arguments.front()) == nullptr)
    fail(kUsage, "flatline-core has no command \"" + arguments.front() + "\"");
  return arguments;
}

std::string add_on::set_by(const std::string& /*input*/, const std::string& /*name*/) {
  return "";
}

bool add_on::is_setting_of_own_service(const std::string& /*name*/) {
  return false;
}

std::optional<int> add_on::repeat_replay(const boost::program_options::variables_map& /*values*/) {
  return std::nullopt;
}

bool add_on::write_recording(const std::string& /*path*/, const sweep::World& /*world*/) {
  fail(kUsage, "--record: flatline-core writes no recordings; flatline does");
}

void add_on::observe_reading(void (* /*observer*/)(const std::string&, double)) {}

}  // namespace flatline::cli
