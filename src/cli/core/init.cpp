// flatline init: a scenario to start from.

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <iostream>
#include <system_error>

#include "base/shell_path.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "cli/core/command.hpp"
#include "cli/core/terminal.hpp"
#include "init/starter.hpp"
#include "init/starter_watch.hpp"
#include "loading/add_ons.hpp"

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

init::Started started_by(const po::variables_map& values) {
  init::Starter starter;
  starter.interval = given_time(values, "interval");
  starter.timeout = given_time(values, "timeout");
  std::optional<std::int64_t> nodes;
  if (values.contains("nodes")) nodes = count_of(values, "nodes", 1);
  if (values.contains("transport"))
    starter.tcp = word_of(values, "transport", kTransports) == "tcp";
  const bool pings = values.contains("ping");
  const std::string watch = lower_case(option_or(values, "watch", pings ? "pull" : "push"));
  if (pings && watch != "pull")
    fail(kUsage, "--ping means --watch pull, but --watch " + watch +
                     " is given too; expected one of them. To compare protocols, list them all in "
                     "--watch");
  return init::start_with(watch, starter, nodes);
}

int init_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  auto add = options.add_options();
  add("watch", takes("push|pull|all_to_all|ring|gossip|swim|raft"),
      "how the nodes watch each other (default: push); several names with commas are compared");
  add("ping",
      "as --watch pull: a server pings its clients and waits for each answer, as over WebSockets");
  add("interval", takes("TIME"),
      "time between two heartbeats, such as 100ms or 10Hz (default: 1s, or a third of the timeout; "
      "with --ping: 25s, or the timeout; with raft: 100ms)");
  add("timeout", takes("TIME"),
      "silence after which a node counts as dead (default: three intervals); with --ping: the wait "
      "for the answer (default: 20s, or the interval); with swim: the suspicion; with raft: the "
      "election timeout");
  add("nodes", takes("N"),
      "number of nodes that are watched (default: 20 with push or pull alone; 5 with all_to_all or "
      "raft; otherwise 10)");
  add("transport", takes(kTransports),
      "what carries the heartbeats (default: udp; with --ping or only raft: tcp)");
  add("quiet,q", "no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {"file"}, values)) return kOk;
  const init::Started started = started_by(values);
  const std::string path = option_or(values, "file", init::kStarterFile);
  if (path.empty()) fail(kUsage, "the name of the file is empty; expected one such as mine.json");
  if (path == "-") {
    std::cout << started.text;
    return kOk;
  }
  // A file of that name would hide the product from every later command.
  std::error_code error;
  if (loading::add_on::is_product_name(path) &&
      (!std::filesystem::exists(path, error) || std::filesystem::is_directory(path, error)))
    fail(kUsage, path + " is a product, and needs no scenario file. Ask it directly:\n" +
                     "  flatline tune " + path);
  write_new_file(path, started.text);
  const std::string& remark = started.remark;
  const std::string assumed =
      !started.assumes_udp
          ? ""
          : "It assumes UDP; for heartbeats over a connection, set \"transport\" to \"tcp\". ";
  if (!values.contains("quiet"))
    print_text("Wrote " + path + ". " + assumed + (remark.empty() ? "" : remark + " ") +
               "Edit it to describe your cluster. Then draw its curves:\n" + "  flatline sweep " +
               path_for_shell(path));
  return kOk;
}

}  // namespace

const Command commands::init{
    "init", "write a scenario to start from, with a grid of settings", "init [FILE] [options]",
    "  flatline init   writes scenario.json; it never replaces a file\n"
    "  flatline init jobs.json --interval 5s --timeout 15s --nodes 300 --transport tcp\n"
    "  flatline init --ping --interval 25s --timeout 20s --nodes 50000\n"
    "  flatline init --watch swim --nodes 30\n"
    "  flatline init --watch push,gossip,swim   one scenario that compares them\n"
    "  flatline init -   prints the scenario instead\n",
    init_command};

}  // namespace flatline::cli
