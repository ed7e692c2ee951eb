// Adds all other commands to those of the core (cli/core/add_ons.hpp).

#include <array>

#include "cli/core/add_ons.hpp"
#include "cli/core/help.hpp"
#include "cli/guess.hpp"
#include "cli/logs/stored_replay.hpp"
#include "product_study/product.hpp"
#include "recordings/recording.hpp"
#include "trace/reading_progress.hpp"

namespace flatline::cli {

const std::vector<add_on::CommandGroup>& add_on::command_groups() {
  namespace c = commands;
  static const std::vector<CommandGroup> kGroups{
#ifdef __EMSCRIPTEN__
      // A page asks for few commands, and the others would lengthen its download.
      {"Commands", {&c::init, &c::sweep, &c::tune, &c::check, &c::run, &c::version}},
#else
      {"Draw the curves of a service of your own",
       {&c::init, &c::sweep, &c::run, &c::timeline, &c::report, &c::validate, &c::driver}},
      {"Get a setting, or check the one that you have", {&c::tune, &c::check}},
      {"Learn from logs and recordings", {&c::inspect, &c::replay, &c::fit, &c::record, &c::watch}},
      {"Weigh results, and publish them", {&c::compare, &c::bound, &c::figure, &c::verify}},
      {"Share a sweep among machines", {&c::submit, &c::status, &c::merge}},
      {"Look something up",
       {&c::list, &c::explain, &c::schema, &c::completion, &c::version, &c::help}},
#endif
  };
  return kGroups;
}

std::span<const Topic> add_on::topics_with_options() {
  static constexpr std::array kTopicsWithOptions{Topic{"causes", causes_command},
                                                 Topic{"alarm", alarm_command},
                                                 Topic{"lease", lease_command}};
  return kTopicsWithOptions;
}

Arguments add_on::meant_command(const Arguments& arguments) {
  // A page names its command exactly. Guessing one would add all of `explain` to its download.
  if constexpr (!kInBrowser) return with_command(arguments);
  if (find_command(arguments.front()) == nullptr)
    fail(kUsage, "no command \"" + arguments.front() + "\" in a browser");
  return arguments;
}

std::string add_on::set_by(const std::string& input, const std::string& name) {
  return study::set_by(input, name);
}

bool add_on::is_setting_of_own_service(const std::string& name) {
  return study::system_named(kOwnService).has(name);
}

std::optional<int> add_on::repeat_replay(const boost::program_options::variables_map& values) {
  return replay_again(values);
}

bool add_on::write_recording(const std::string& path, const sweep::World& world) {
  return study::write_recording(path, world);
}

void add_on::observe_reading(void (*observer)(const std::string& path, double share)) {
  trace::observe_reading(observer);
}

}  // namespace flatline::cli
