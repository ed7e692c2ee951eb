// Reads a pipe or a growing file as `tail -F` does, also after a rotation or a truncation.

#include "live/follow.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include "live/clock.hpp"

namespace flatline::live {
namespace {

constexpr std::int64_t kMillisecondNs = 1'000'000;
constexpr int kLongestWaitMs = 100;

Problem errno_problem(const std::string& path, const std::string& what) {
  return file_problem(path, what + ": " + std::generic_category().message(errno));
}

}  // namespace

struct Follower::State {
  State(std::string name, int opened) : path(std::move(name)), descriptor(opened) {}
  State(const State&) = delete;
  State& operator=(const State&) = delete;
  ~State() { close(descriptor); }

  [[nodiscard]] bool is_ready(int wait_ms) const {
    pollfd asked{descriptor, POLLIN, 0};
    return poll(&asked, 1, wait_ms) > 0;
  }

  // Whether a new file with content has taken the path. Until then, the writer may still use the
  // renamed file.
  bool has_successor(const struct stat& own) const {
    struct stat named{};
    return stat(path.c_str(), &named) == 0 && named.st_size > 0 &&
           (named.st_ino != own.st_ino || named.st_dev != own.st_dev);
  }

  // A truncated file can outgrow its old size between two reads, so compare its first bytes.
  bool is_rewritten() {
    constexpr std::size_t kCompared = 512;
    std::string now(kCompared, '\0');
    now.resize(static_cast<std::size_t>(
        std::max<ssize_t>(0, pread(descriptor, now.data(), kCompared, 0))));
    const bool is_same = now.starts_with(first_bytes);
    first_bytes = std::move(now);
    return !is_same;
  }

  // Call this at the end of the file. It switches to a new file or rewinds a truncated one, and
  // returns whether it did.
  Result<bool> follow_rotation() {
    struct stat own{};
    if (fstat(descriptor, &own) != 0) return errno_problem(path, "cannot read");
    const off_t at = lseek(descriptor, 0, SEEK_CUR);
    if (own.st_size < at) {
      first_bytes.clear();
      return lseek(descriptor, 0, SEEK_SET) == 0;
    }
    if (!has_successor(own) || fstat(descriptor, &own) != 0 || own.st_size > at) return false;
    const int next = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (next < 0 && errno == ENOENT) return false;
    if (next < 0) return errno_problem(path, "cannot open");
    close(std::exchange(descriptor, next));
    first_bytes.clear();
    return true;
  }

  std::string path, first_bytes;
  int descriptor;
  bool is_file = false, ended = false, begins_file = false;
  BothClocks start = both_clocks();
  std::int64_t second = 0;  // of the monotonic clock
  std::size_t bytes_in_second = 0;
};

Follower::Follower(std::unique_ptr<State> state) : x_(std::move(state)) {}
Follower::Follower(Follower&&) noexcept = default;
Follower& Follower::operator=(Follower&&) noexcept = default;
Follower::~Follower() = default;

Result<Follower> Follower::open(const std::string& path) {
  const int descriptor =
      path == "-" ? dup(STDIN_FILENO) : ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return errno_problem(path, "cannot open");
  auto state = std::make_unique<State>(path, descriptor);
  struct stat own{};
  state->is_file = path != "-" && fstat(descriptor, &own) == 0 && S_ISREG(own.st_mode);
  return Follower(std::move(state));
}

Result<Follower::Taken> Follower::take(char* to, std::size_t room) {
  State& s = *x_;
  while (!s.ended && (s.is_file || s.is_ready(0))) {
    if (s.is_file && s.is_rewritten()) s.begins_file = lseek(s.descriptor, 0, SEEK_SET) == 0;
    const ssize_t size = read(s.descriptor, to, room);
    if (size < 0 && (errno == EINTR || errno == EAGAIN)) break;
    if (size < 0) return errno_problem(s.path, "cannot read");
    s.bytes_in_second += static_cast<std::size_t>(size);
    if (size > 0) return Taken{static_cast<std::size_t>(size), std::exchange(s.begins_file, false)};
    s.ended = !s.is_file;
    const Result<bool> is_new = s.is_file ? s.follow_rotation() : false;
    if (!is_new) return is_new.problems();
    if (!is_new.value()) break;
    s.begins_file = true;
  }
  return Taken{};
}

void Follower::wait() {
  State& s = *x_;
  const std::int64_t now = monotonic_now();
  if (s.is_file) return sleep_until(now + kLongestWaitMs * kMillisecondNs);
  if (const std::int64_t second = now / (1000 * kMillisecondNs); second != s.second) {
    s.second = second;
    s.bytes_in_second = 0;
  }
  // Waking for each line costs more than reading it, but a fast writer must not find the pipe full.
  constexpr std::size_t kFast = std::size_t{1} << 18;
  constexpr std::int64_t kGatherNs = 10 * kMillisecondNs;
  if (s.is_ready(kLongestWaitMs) && s.bytes_in_second < kFast)
    sleep_until(monotonic_now() + kGatherNs);
}

bool Follower::ended() const {
  return x_->ended;
}

std::int64_t Follower::now() const {
  return x_->start.wall + (monotonic_now() - x_->start.monotonic);
}

}  // namespace flatline::live
