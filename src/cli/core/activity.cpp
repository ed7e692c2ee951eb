// Shows a status line on stderr while a command has printed nothing for some time.
#include "cli/core/activity.hpp"

#include <chrono>
#include <condition_variable>
#include <csignal>
#include <iostream>
#include <memory>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

#include "base/layout.hpp"
#include "base/text.hpp"
#include "cli/core/add_ons.hpp"
#include "cli/core/command.hpp"
#include "cli/core/terminal.hpp"

namespace flatline::cli {
namespace {

constexpr std::string_view kClearLine = "\r\033[K";

class Activity {
 public:
  explicit Activity(std::string command) : command_(std::move(command)) {
    // The new thread blocks all signals, so that they reach the threads that do the work.
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    try {
      thread_ = std::thread([this] { tick(); });
    } catch (const std::system_error&) {
      is_over_ = true;  // The work goes on without a status line.
    }
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
  }
  Activity(const Activity&) = delete;
  Activity& operator=(const Activity&) = delete;
  ~Activity() {
    {
      const std::lock_guard lock(mutex_);
      is_over_ = true;
      clear();
    }
    woken_.notify_one();
    if (thread_.joinable()) thread_.join();
  }

  void note(const std::string& what, double share) {
    const std::lock_guard lock(mutex_);
    what_ = what;
    share_ = share;
    noted_ = Clock::now();
  }

 private:
  using Clock = std::chrono::steady_clock;

  // Wraps the buffer of a stream, and clears the status line before any other output.
  class Tap : public std::streambuf {
   public:
    Tap(Activity& activity, std::ostream& stream, bool is_seen)
        : activity_(activity), stream_(stream), buffer_(stream.rdbuf(this)), is_seen_(is_seen) {}
    Tap(const Tap&) = delete;
    Tap& operator=(const Tap&) = delete;
    ~Tap() override { stream_.rdbuf(buffer_); }

    void pass(std::string_view text) {
      buffer_->sputn(text.data(), std::ssize(text));
      buffer_->pubsync();
    }

   private:
    // Holds the lock while a write waits for a pager, so that no status line overwrites the pager.
    std::streamsize xsputn(const char* bytes, std::streamsize count) override {
      const std::string_view text(bytes, static_cast<std::size_t>(count));
      const std::lock_guard lock(activity_.mutex_);
      activity_.clear();
      if (is_seen_ && count > 0)
        activity_.is_line_free_ = text.ends_with('\n') || text.ends_with(kClearLine);
      const std::streamsize written = buffer_->sputn(bytes, count);
      activity_.written_ = Clock::now();
      return written;
    }
    int_type overflow(int_type c) override {
      if (traits_type::eq_int_type(c, traits_type::eof())) return traits_type::not_eof(c);
      const char byte = traits_type::to_char_type(c);
      return xsputn(&byte, 1) == 1 ? c : traits_type::eof();
    }
    int sync() override {
      const std::lock_guard lock(activity_.mutex_);
      return buffer_->pubsync();
    }

    Activity& activity_;
    std::ostream& stream_;
    std::streambuf* buffer_;
    bool is_seen_;  // The stream writes to the same screen as stderr.
  };

  void clear() {
    if (std::exchange(is_shown_, false)) err_.pass(kClearLine);
  }

  [[nodiscard]] std::string text(Clock::time_point now) const {
    constexpr std::chrono::seconds kNoteHolds(2);
    const auto run = std::chrono::duration_cast<std::chrono::seconds>(now - begun_).count();
    const bool is_noted = !what_.empty() && share_ < 1 && now - noted_ < kNoteHolds;
    return command_ + " has run for " + format_duration(seconds(run)) +
           (is_noted ? "; " + std::to_string(static_cast<int>(100 * share_)) + " % of " + what_
                     : "");
  }

  void tick() {
    constexpr std::chrono::milliseconds kStep(250);
    const std::chrono::milliseconds silence(is_terminal_ ? 1500 : 12'000);
    std::unique_lock lock(mutex_);
    while (!woken_.wait_for(lock, kStep, [this] { return is_over_; })) {
      const Clock::time_point now = Clock::now();
      if (now - written_ < silence || !is_line_free_) continue;
      const std::string line = layout::shortened(text(now), terminal_width(Stream::err) - 1);
      err_.pass(is_terminal_ ? std::string(kClearLine) + line : line + "\n");
      is_shown_ = is_terminal_;
      if (!is_terminal_) written_ = now;
    }
  }

  std::string command_;
  bool is_terminal_ = takes_escape_codes();
  std::mutex mutex_;  // guards what follows, and both streams
  std::condition_variable woken_;
  Clock::time_point begun_ = Clock::now(), written_ = begun_, noted_ = begun_;
  std::string what_;
  double share_ = 0;
  bool is_line_free_ = true, is_shown_ = false, is_over_ = false;
  Tap out_{*this, std::cout, is_terminal(Stream::out)};
  Tap err_{*this, std::cerr, true};
  std::thread thread_;
};

std::unique_ptr<Activity> running_activity;

void note_reading(const std::string& path, double share) {
  note_activity(path.substr(path.rfind('/') + 1) + " is read", share);
}

}  // namespace

void begin_activity(const std::string& command, bool quiet) {
  static bool is_decided = false;
  if (std::exchange(is_decided, true) || quiet || kInBrowser) return;
  running_activity = std::make_unique<Activity>(command);
  add_on::observe_reading(note_reading);
}

void note_activity(const std::string& what, double share) {
  if (running_activity) running_activity->note(what, share);
}

void end_activity() {
  add_on::observe_reading(nullptr);
  // Giving a stream its buffer back clears its errors, which the exit code depends on.
  const std::ios::iostate state = std::cout.rdstate();
  running_activity.reset();
  std::cout.setstate(state);
}

}  // namespace flatline::cli
