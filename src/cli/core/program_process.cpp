// Runs a user's detector (--program) as a child process over pipes, and cleans up its processes.
#include "cli/core/program_process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <mutex>
#include <optional>
#include <set>
#include <system_error>
#include <utility>
#include <vector>

#include "base/platform.hpp"
#include "base/printable.hpp"
#include "base/text.hpp"

extern char** environ;  // NOLINT(readability-redundant-declaration): macOS has it in no header.

namespace flatline::cli {
namespace {

[[noreturn]] void fail_to_start(int error) {
  throw ProgramFailed("it could not be started: " + std::generic_category().message(error));
}

// No program may start while it would inherit the new pipe of another thread.
std::mutex& spawn_mutex() {
  static std::mutex mutex;
  return mutex;
}

class Pipe {
 public:
  static constexpr std::size_t kReads = 0, kWrites = 1;

  /// flatline's own end never blocks.
  explicit Pipe(std::size_t own) {
    const std::lock_guard lock(spawn_mutex());
    if (pipe(ends_.data()) != 0) fail_to_start(errno);
    for (const int one : ends_) fcntl(one, F_SETFD, FD_CLOEXEC);
    fcntl(ends_[own], F_SETFL, O_NONBLOCK);
  }
  Pipe(const Pipe&) = delete;
  Pipe& operator=(const Pipe&) = delete;
  ~Pipe() {
    shut(kReads);
    shut(kWrites);
  }

  /// Negative once it is shut.
  [[nodiscard]] int end(std::size_t which) const { return ends_[which]; }
  void shut(std::size_t which) {
    if (ends_[which] >= 0) close(std::exchange(ends_[which], -1));
  }
  /// What has come, up to the size of `room`.
  std::string_view take(std::vector<char>& room) {
    const ssize_t size = ends_[kReads] < 0 ? -1 : read(ends_[kReads], room.data(), room.size());
    if (size == 0) shut(kReads);
    return {room.data(), static_cast<std::size_t>(std::max<ssize_t>(0, size))};
  }

 private:
  std::array<int, 2> ends_{-1, -1};
};

// `streams` become stdin, stdout and stderr; a negative one is closed. Group 0 is a new group.
pid_t start_shell(std::string command, const std::array<int, 3>& streams, pid_t group) {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  int number = 0;
  for (const int stream : streams) {
    stream < 0 ? posix_spawn_file_actions_addclose(&actions, number)
               : posix_spawn_file_actions_adddup2(&actions, stream, number);
    ++number;
  }
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
  posix_spawnattr_setpgroup(&attributes, group);
  std::string shell = "sh", option = "-c";
  const std::array<char*, 4> arguments{shell.data(), option.data(), command.data(), nullptr};
  pid_t child = 0;
  const std::lock_guard lock(spawn_mutex());
  const int error =
      posix_spawn(&child, "/bin/sh", &actions, &attributes, arguments.data(), environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  if (error != 0) fail_to_start(error);
  return child;
}

// A process may leave its group, as `timeout` does. Once its parent is gone, it becomes a child of
// flatline. Such children are ended whenever no program is at work.
class Orphans {
 public:
  Orphans() {
    const std::lock_guard lock(state().mutex);
    ++state().at_work;
  }
  Orphans(const Orphans&) = delete;
  Orphans& operator=(const Orphans&) = delete;
  ~Orphans() {
    const std::lock_guard lock(state().mutex);
    for (bool goes_on = --state().at_work == 0; goes_on && has_children();) {
      goes_on = false;
      for (const pid_t child : platform::own_children()) {
        if (state().inherited.contains(child) || kill(child, SIGKILL) != 0) continue;
        goes_on = waitpid(child, nullptr, 0) == child || goes_on;
      }
    }
  }

 private:
  struct State {
    State() { platform::adopt_orphans(); }

    std::mutex mutex;
    int at_work = 0;
    // A shell may have started them before it became flatline.
    std::set<pid_t> inherited = has_children() ? platform::own_children() : std::set<pid_t>();
  };
  static State& state() {
    static State one;
    return one;
  }
  static bool has_children() {
    siginfo_t any{};
    return waitid(P_ALL, 0, &any, WEXITED | WNOHANG | WNOWAIT) == 0;
  }
};

// A process group that does not outlive flatline. Its leader waits for the end of a pipe that only
// flatline holds open, and then kills the group.
class Group {
 public:
  Group()
      : leader_(start_shell("read -r _; kill -s KILL 0", {life_.end(Pipe::kReads), -1, -1}, 0)) {}
  Group(const Group&) = delete;
  Group& operator=(const Group&) = delete;
  ~Group() {
    kill(-leader_, SIGKILL);
    while (waitpid(-leader_, nullptr, 0) > 0 || errno == EINTR) {
    }
  }

  [[nodiscard]] pid_t id() const { return leader_; }

 private:
  Orphans orphans_;
  Pipe life_{Pipe::kWrites};
  pid_t leader_;
};

std::string last_lines(std::string_view text) {
  constexpr int kLines = 30;
  text = text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
  std::string out;
  for (int lines = 0; lines < kLines && !text.empty(); ++lines) {
    const std::size_t begin = text.rfind('\n') + 1;
    std::string line(text.substr(begin));
    std::replace(line.begin(), line.end(), '\t', ' ');
    std::erase(line, '\r');
    out.insert(0, "\n  " + printable(line));
    text = text.substr(0, begin == 0 ? 0 : begin - 1);
  }
  return out;
}

class Process {
 public:
  // flatline keeps both ends of the input open, so writing to a program that has ended is harmless.
  Process(const std::string& command, sim::Dialogue& dialogue)
      : dialogue_(dialogue),
        id_(start_shell(command,
                        {in_.end(Pipe::kReads), out_.end(Pipe::kWrites), err_.end(Pipe::kWrites)},
                        group_.id())) {
    out_.shut(Pipe::kWrites);
    err_.shut(Pipe::kWrites);
  }
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  // The process is killed by its id, because it may have left the group.
  ~Process() {
    if (!status_ && kill(id_, SIGKILL) == 0) waitpid(id_, nullptr, 0);
  }

  bool run(Duration patience, const OnAnswers& on_answers) {
    for (Duration idle{};;) {
      const std::int64_t answered = dialogue_.answered();
      const bool has_read = write_input();
      const Duration waited = wait();
      const std::string_view bytes = out_.take(buffer_);
      if (!on_answers(bytes)) return false;
      dialogue_.read(bytes);
      const bool is_over = status_ && bytes.empty();
      read_stderr();
      if (is_over) break;
      idle = has_read || dialogue_.answered() > answered ? Duration{} : idle + waited;
      if (idle > patience) refuse_hanging(patience);
      poll_exit();
    }
    if (WIFSIGNALED(*status_))
      throw sim::BadAnswer(std::string("it ended by a signal: ") + strsignal(WTERMSIG(*status_)));
    if (WEXITSTATUS(*status_) != 0)
      throw sim::BadAnswer("it ended with exit code " + std::to_string(WEXITSTATUS(*status_)));
    dialogue_.finish();
    return true;
  }

  /// The end of what it wrote to stderr, on lines of their own.
  [[nodiscard]] std::string stderr_tail() {
    read_stderr();
    return last_lines(stderr_text_);
  }

 private:
  // Returns whether the pipe took any bytes.
  bool write_input() {
    if (input_.empty()) dialogue_.write(input_);
    if (input_.empty()) in_.shut(Pipe::kWrites);
    const ssize_t size =
        input_.empty() ? 0 : write(in_.end(Pipe::kWrites), input_.data(), input_.size());
    if (size > 0) input_.erase(0, static_cast<std::size_t>(size));
    return size > 0;
  }

  // Returns how long it waited. Time in which flatline itself was stopped does not count.
  Duration wait() {
    constexpr int kLongMs = 100, kShortMs = 2;  // the latter when the process is about to end
    std::array<pollfd, 3> pipes{{{in_.end(Pipe::kWrites), POLLOUT, 0},
                                 {out_.end(Pipe::kReads), POLLIN, 0},
                                 {err_.end(Pipe::kReads), POLLIN, 0}}};
    poll(pipes.data(), pipes.size(), status_ ? 0 : out_.end(Pipe::kReads) < 0 ? kShortMs : kLongMs);
    const auto before = std::exchange(looked_, std::chrono::steady_clock::now());
    return std::min(seconds(1), nanoseconds(std::chrono::nanoseconds(looked_ - before).count()));
  }

  void read_stderr() {
    constexpr std::size_t kKept = 4000;
    stderr_text_ += err_.take(buffer_);
    if (stderr_text_.size() > kKept) stderr_text_.erase(0, stderr_text_.size() - kKept);
  }

  void poll_exit() {
    int status = 0;
    const pid_t ended = status_ ? 0 : waitpid(id_, &status, WNOHANG);
    if (ended < 0 && errno != EINTR) throw sim::BadAnswer("its exit code could not be read");
    if (ended > 0) status_ = status;
  }

  [[noreturn]] void refuse_hanging(Duration patience) const {
    const bool is_done = dialogue_.answered() == dialogue_.beats();
    throw sim::BadAnswer(
        (is_done ? "it did not end within " + format_duration(patience) + " after its last answer"
                 : "it hangs: it neither read nor answered for " + format_duration(patience)) +
        "; --program-timeout sets this limit");
  }

  sim::Dialogue& dialogue_;
  Pipe in_{Pipe::kWrites}, out_{Pipe::kReads}, err_{Pipe::kReads};
  Group group_;
  pid_t id_;
  std::optional<int> status_;  // once it has ended
  std::chrono::steady_clock::time_point looked_ = std::chrono::steady_clock::now();
  std::string input_, stderr_text_;
  std::vector<char> buffer_ = std::vector<char>(std::size_t{1} << 16);
};

}  // namespace

bool run_dialogue(const std::string& command, sim::Dialogue& dialogue, Duration patience,
                  const OnAnswers& on_answers) {
  Process process(command, dialogue);
  try {
    return process.run(patience, on_answers);
  } catch (const sim::BadAnswer& bad) {
    const std::string line = dialogue.open_line(), words = process.stderr_tail();
    throw ProgramFailed(bad.what() +
                        (line.empty() ? "" : "\nNo answer was taken for " + line + ".") +
                        (words.empty() ? "" : "\nIts last words:" + words));
  }
}

}  // namespace flatline::cli
