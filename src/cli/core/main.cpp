// flatline: which heartbeat settings to run.

#if __has_include(<malloc.h>)
#include <malloc.h>
#endif

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <iostream>

#include "base/utf8.hpp"
#include "cli/core/activity.hpp"
#include "cli/core/add_ons.hpp"
#include "cli/core/command.hpp"
#include "cli/core/help.hpp"
#include "cli/core/terminal.hpp"
#include "flatline/base/check.hpp"

namespace flatline::cli {
namespace {

enum class Colour { automatic, always, never };
Colour colour_mode = Colour::automatic;  // --color; set once, before anything is printed

bool use_colour() {
  if (colour_mode != Colour::automatic) return colour_mode == Colour::always;
  const char* no_colour = std::getenv("NO_COLOR");
  return (no_colour == nullptr || *no_colour == '\0') && takes_escape_codes();
}

// --color belongs to every command: it is taken out before the command sees its arguments.
Arguments without_colour(const Arguments& arguments) {
  // Completion asks about command lines that are not finished.
  if (!arguments.empty() && arguments.front() == "completion") return arguments;
  Arguments rest;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    std::string mode;
    if (arguments[i].starts_with("--color=")) {
      mode = arguments[i].substr(8);
    } else if (arguments[i] == "--color") {
      if (++i < arguments.size()) mode = arguments[i];
    } else {
      rest.push_back(arguments[i]);
      continue;
    }
    if (mode != "auto" && mode != "always" && mode != "never") {
      fail(kUsage, "--color \"" + mode + "\" is not auto, always or never");
    }
    colour_mode = mode == "auto"     ? Colour::automatic
                  : mode == "always" ? Colour::always
                                     : Colour::never;
  }
  return rest;
}

void print_error(const std::string& message) {
  const std::string name = "flatline:";
  const std::string text = error_text(name + " " + message);
  std::cerr << (use_colour() ? "\033[1;31m" + name + "\033[0m" + text.substr(name.size()) : text);
}

// Memory can run out where no handler is reached: in a destructor, or in another thread.
[[noreturn]] void end_without_handler() {
  try {
    if (std::current_exception()) throw;
  } catch (const std::bad_alloc&) {
    (void)std::fputs("flatline: out of memory\n", stderr);
    std::_Exit(kFailed);
  } catch (const std::exception& error) {
    (void)std::fprintf(stderr, "flatline: this is a bug in flatline, please report it: %s\n",
                       error.what());
  } catch (...) {
    std::abort();
  }
  std::abort();
}

int dispatch(const Arguments& arguments) {
  struct Ending {
    ~Ending() { end_activity(); }
  } const ending;
  if (arguments.empty()) {
    std::cerr << first_help(terminal_width(Stream::err));
    return kUsage;
  }
  if (arguments == Arguments{"--help"} || arguments == Arguments{"-h"}) {
    std::cout << first_help(terminal_width());
    return kOk;
  }
  note_names(arguments);
  observe_encoding(warn_of_encoding);
  Arguments meant = arguments;
  if (meant.front() == "--help" || meant.front() == "-h") meant.front() = "help";
  if (meant.front() == "--version") meant.front() = "version";
  meant = add_on::meant_command(meant);
  const Command* command = find_command(meant.front());
  return command->run(*command, {meant.begin() + 1, meant.end()});
}

}  // namespace

}  // namespace flatline::cli

int main(int argc, char** argv) {
  using namespace flatline;
  using namespace flatline::cli;
#ifdef __GLIBC__
  // Tables of results come and go by the thousand: giving their memory back to the system each time
  // costs more than filling them.
  constexpr int kKept = 1 << 30;
  mallopt(M_MMAP_THRESHOLD, kKept);
  mallopt(M_TRIM_THRESHOLD, kKept);
  mallopt(M_TOP_PAD, 1 << 26);
#endif
  // If the caller has left this signal ignored, the exit codes of children get lost.
  std::signal(SIGCHLD, SIG_DFL);
  std::set_terminate(end_without_handler);
  try {
    const int code = dispatch(without_colour(Arguments(argv + 1, argv + argc)));
    std::cout.flush();
    if (!std::cout) {
      print_error("stdout could not be written");
      return kInputOutput;
    }
    return code;
  } catch (const Failure& failure) {
    print_error(failure.message);
    return failure.code == kInterrupted && was_terminated() ? kTryAgain : failure.code;
  } catch (const flatline::ContractViolation& violation) {
    print_error(std::string("this is a bug in flatline, please report it: ") + violation.what());
  } catch (const std::bad_alloc&) {
    print_error("out of memory");
  } catch (const std::exception& error) {
    print_error(error.what());
  }
  return kFailed;
}
