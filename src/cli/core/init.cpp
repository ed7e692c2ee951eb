// flatline init: a scenario to start from.

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <iostream>
#include <system_error>

#include "cli/core/command.hpp"
#include "cli/core/terminal.hpp"
#include "flatline/base/shell.hpp"
#include "flatline/base/text.hpp"
#include "flatline/study/starter.hpp"
#include "study/add_ons.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kTransports = "tcp|udp";

std::optional<Duration> given_time(const po::variables_map& values, const char* name) {
  if (!values.contains(name)) return std::nullopt;
  const std::string text = option_or(values, name);
  const auto time = parse_duration(text);
  if (!time.ok())
    fail(kUsage, "--" + std::string(name) + " " + text + ": " + time.problems().front().text());
  return time.value();
}

// The path as a command takes it.
std::string as_argument(const std::string& path) {
  return for_shell(path.starts_with('-') ? "./" + path : path);
}

[[noreturn]] void refuse_existing(const std::string& path) {
  std::error_code error;
  if (std::filesystem::is_directory(path, error))
    fail(kInputOutput, path + ": is a folder; expected the name of a new file");
  fail(kInputOutput,
       path + ": exists already, and init replaces no file; expected the name of a new file");
}

// O_EXCL refuses a name that exists, even that of a dangling link.
void write_new_file(const std::string& path, std::string_view text) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  if (file < 0 && errno == EEXIST) refuse_existing(path);
  if (file < 0)
    fail(kInputOutput, path + ": cannot create: " + std::generic_category().message(errno));
  int error = 0;
  while (!text.empty() && error == 0) {
    const ssize_t written = ::write(file, text.data(), text.size());
    if (written >= 0) text.remove_prefix(static_cast<std::size_t>(written));
    if (written < 0 && errno != EINTR) error = errno;
  }
  if (::close(file) != 0 && error == 0) error = errno;
  if (error == 0) return;
  ::unlink(path.c_str());
  fail(kInputOutput, path + ": cannot write: " + std::generic_category().message(error));
}

int init_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  auto add = options.add_options();
  add("ping", "a server pings its clients and waits for each answer, as over WebSockets");
  add("interval", takes("TIME"),
      "time between two heartbeats, such as 100ms or 10Hz (default: 1s, or a third of the timeout; "
      "with --ping: 25s, or the timeout)");
  add("timeout", takes("TIME"),
      "silence after which a node counts as dead (default: three intervals); with --ping: the wait "
      "for the answer (default: 20s, or the interval)");
  add("nodes", takes("N"), "number of nodes that are watched (default: 20)");
  add("transport", takes(kTransports),
      "what carries the heartbeats (default: udp; with --ping: tcp)");
  add("quiet,q", "no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {"file"}, values)) return kOk;
  study::Starter starter;
  starter.interval = given_time(values, "interval");
  starter.timeout = given_time(values, "timeout");
  if (values.contains("nodes")) starter.nodes = count_of(values, "nodes", 1);
  starter.ping = values.contains("ping");
  if (values.contains("transport"))
    starter.tcp = word_of(values, "transport", kTransports) == "tcp";
  const std::string text = study::starter_scenario(starter);
  const std::string path = option_or(values, "file", study::kStarterFile);
  if (path.empty()) fail(kUsage, "the name of the file is empty; expected one such as mine.json");
  if (path == "-") {
    std::cout << text;
    return kOk;
  }
  // A file of that name would hide the product from every later command.
  std::error_code error;
  if (study::add_on::is_product_name(path) &&
      (!std::filesystem::exists(path, error) || std::filesystem::is_directory(path, error)))
    fail(kUsage, path + " is a product, and needs no scenario file. Ask it directly:\n" +
                     "  flatline tune " + path);
  write_new_file(path, text);
  const std::string remark = study::remark_on_starter(starter);
  const std::string assumed =
      starter.ping || starter.tcp
          ? ""
          : "It assumes UDP; for heartbeats over a connection, set \"transport\" to \"tcp\". ";
  if (!values.contains("quiet"))
    print_text("Wrote " + path + ". " + assumed + (remark.empty() ? "" : remark + " ") +
               "Edit it to describe your cluster. Then draw its curves:\n" + "  flatline sweep " +
               as_argument(path));
  return kOk;
}

}  // namespace

const Command commands::init{
    "init", "write a scenario to start from, with a grid of settings", "init [FILE] [options]",
    "  flatline init   writes scenario.json; it never replaces a file\n"
    "  flatline init jobs.json --interval 5s --timeout 15s --nodes 300 --transport tcp\n"
    "  flatline init --ping --interval 25s --timeout 20s --nodes 50000\n"
    "  flatline init -   prints the scenario instead\n",
    init_command};

}  // namespace flatline::cli
