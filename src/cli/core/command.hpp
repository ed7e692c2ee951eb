#pragma once
// What every command shares: exit codes, how it is called, and how it says what went wrong. Only
// this room knows stdout, stderr, signals and exit codes.

#include <atomic>
#include <boost/program_options.hpp>
#include <cstdint>
#include <initializer_list>
#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "base/failure.hpp"
#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"

namespace flatline::cli {

/// What goes wrong ends a command with an exit code of its own; RESULTS.md has them all.
inline constexpr int kOk = 0;
inline constexpr int kTargetsNotMet = 10;
inline constexpr int kCannotTell = 12;

using Arguments = std::vector<std::string>;

/// What most people need of a command with many options. It fits one screen; --all shows the rest.
struct ShortHelp {
  const char* examples = nullptr;  // the full help has them before those of Command
  const char* options =
      nullptr;  // lines of a name and its meaning in short: "now   what runs today"
};

struct Command {
  const char* name;
  const char* summary;
  const char* usage;     // "run SCENARIO [options]"; completion reads it too (cli/completion.cpp)
  const char* examples;  // lines for --help
  int (*run)(const Command& command, const Arguments& arguments);
  ShortHelp short_help = {};
};

#ifdef __EMSCRIPTEN__
inline constexpr bool kInBrowser = true;
#else
inline constexpr bool kInBrowser = false;
#endif

/// A new command is a name here, a file that defines it, and a place in whole_program.cpp.
namespace commands {
extern const Command init, sweep, run, timeline, report, validate, tune, check, inspect, replay,
    fit, record, watch, compare, bound, figure, verify, submit, status, merge, list, explain,
    schema, driver, completion, version, help;
}  // namespace commands

/// The product for a service of one's own.
inline constexpr const char* kOwnService = "heartbeat";

/// Parses a command's arguments: `visible` options, positional ones named `positional`; of one
/// whose name ends in "..." there may be any number. Prints the help and returns false if --help is
/// among them. Throws Failure(kUsage).
bool parse(const Command& command, const Arguments& arguments,
           boost::program_options::options_description& visible,
           const std::vector<std::string>& positional,
           boost::program_options::variables_map& values);

/// The one positional argument, or Failure(kUsage) naming what is missing.
std::string required(const boost::program_options::variables_map& values, const std::string& name,
                     const Command& command);

/// The option's text, or `otherwise` if it was not given.
std::string option_or(const boost::program_options::variables_map& values, const char* name,
                      const std::string& otherwise = {});

/// The first of these options that was given, as "--name"; nothing if none was.
std::optional<std::string> first_given(const boost::program_options::variables_map& values,
                                       std::initializer_list<const char*> options);

/// The option's whole number. Throws Failure(kUsage) if it is none, or below `least`.
std::int64_t count_of(const boost::program_options::variables_map& values, const char* option,
                      std::int64_t least);
/// The time of --in. Throws Failure(kUsage) unless it is one above 0.
Duration watched_time_of(const boost::program_options::variables_map& values);

/// The texts of an option that may be repeated.
std::vector<std::string> texts_of(const boost::program_options::variables_map& values,
                                  const char* name);

/// The value of an option, and that of one that may be repeated. `what` is what help and completion
/// call it: "TIME", "FILE", or the words that it can be, "fast|quiet|cheap".
boost::program_options::typed_value<std::string>* takes(const std::string& what);
boost::program_options::typed_value<std::vector<std::string>>* takes_many(const std::string& what);

/// The option's word; or all words of one that may be repeated, with commas between them. Throws
/// Failure(kUsage) for one that is not among `known` ("fast|quiet|cheap"), with the nearest.
std::string word_of(const boost::program_options::variables_map& values, const char* name,
                    const std::string& known);
std::vector<std::string> words_of(const boost::program_options::variables_map& values,
                                  const char* name, const std::string& known);
/// "fast|quiet|cheap" as three.
std::vector<std::string> split_words(const std::string& words);

/// A line break, and the command with these words as one types it.
std::string on_a_line(const Arguments& words);

/// Set by SIGINT and SIGTERM.
std::atomic<bool>& interrupted();
/// Whether SIGTERM did it: a scheduler that wants the machine, and not who started the program.
bool was_terminated();
void catch_signals();

/// `explain causes`; the arguments are those after "causes".
int causes_command(const Arguments& arguments);
/// The same for `explain alarm` and `explain lease`.
int alarm_command(const Arguments& arguments);
int lease_command(const Arguments& arguments);

/// Topics of `explain` that take options of their own.
struct Topic {
  const char* name;
  int (*run)(const Arguments& arguments);
};

}  // namespace flatline::cli
