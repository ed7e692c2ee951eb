#pragma once
// The base of the parsers for ping and similar programs.

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/heartbeats/source.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {

/// A reply to a ping.
struct Echo {
  std::size_t run = 0;
  std::int64_t number = 0;
  std::int64_t time_ns = 0;   ///< The round trip.
  std::int64_t stamp_ns = 0;  ///< When the line was written, if the run has timestamps.
  std::int64_t line = 0;
};

/// One run of such a program to one target.
struct EchoRun {
  std::string target;
  std::int64_t first_line = 0;
  std::int64_t numbers_from = 0;        ///< The number of the first ping sent.
  std::int64_t highest = -1;            ///< The highest number seen, answered or not.
  std::optional<std::int64_t> sent;     ///< From the summary at the end.
  std::optional<Duration> interval;     ///< Between pings, if the file gives it.
  std::optional<std::int64_t> date_ns;  ///< What `date` printed above the run.
  std::int64_t step_ns = 0;             ///< The resolution of the timestamps; 0: there are none.
  bool is_set_back = false;             ///< A negative round trip shows a step of the clock.
  std::int64_t answers = 0;
  std::uint64_t seen = 0;  ///< A bit for each answer with a number below 64.
  Echo first, last;

  /// How many pings were sent, as far as the file shows.
  [[nodiscard]] std::int64_t count() const {
    return std::max({sent.value_or(0), highest - numbers_from + 1, std::int64_t{0}});
  }
};

/// Reads the lines of one program.
class EchoParser {
 public:
  explicit EchoParser(const LineReader& lines) : lines_(lines) {}
  EchoParser(const EchoParser&) = delete;
  EchoParser& operator=(const EchoParser&) = delete;
  virtual ~EchoParser() = default;

  /// Reads one line; found() then has its replies.
  std::optional<Problem> read(std::string_view line);
  [[nodiscard]] const std::vector<Echo>& found() const { return found_; }

  /// runs() and facts() are complete once all lines are read.
  [[nodiscard]] const std::vector<EchoRun>& runs() const { return runs_; }
  [[nodiscard]] virtual TraceFacts facts() const;
  /// Whether a run is read. `wanted` is the target that the user names, or empty.
  [[nodiscard]] virtual bool is_read(std::size_t run, const std::string& wanted) const {
    return wanted.empty() || runs_[run].target == wanted;
  }
  /// Why some runs are skipped although the user names no target; empty if none is.
  [[nodiscard]] virtual std::string why() const { return {}; }

 protected:
  /// Parses a line whose wrappers and leading timestamp are removed.
  virtual std::optional<Problem> take(std::string_view text, const std::optional<Stamp>& stamp) = 0;
  /// Adds a reply to its run. Fails if only some replies of the run have a timestamp.
  std::optional<Problem> add(Echo echo, const std::optional<Stamp>& stamp);
  /// The same for a program that waits for each reply before it sends again. Without a timestamp,
  /// the reply is placed at `assumed`.
  std::optional<Problem> add_in_turn(Echo echo, std::optional<Stamp> stamp, Duration assumed);
  /// Begins a run at this line.
  std::optional<Problem> begin(EchoRun run);
  /// Whether this reply shows that the program was restarted, although no title line says so.
  [[nodiscard]] bool begins_again(const Echo& echo, const std::optional<Stamp>& stamp) const;

  const LineReader& lines_;
  std::vector<EchoRun> runs_;
  TraceFacts facts_;

 private:
  std::vector<Echo> found_;
  StampClock clock_, date_clock_;
  std::optional<std::int64_t> date_ns_;  // from the latest line of `date` since the last run began
  bool assumes_times_ = false;
};

/// Removes the prefixes of docker, journald, ts or a shell loop, and the timestamp of ping -D.
/// Returns the finest timestamp; among equals, the one nearest to the program.
std::optional<Stamp> take_front_of_echo(std::string_view& text);

/// The value of an option in a command line within the file: "$ ping -i 0.2 db". Nothing if the
/// line does not call that program, or lacks the option.
std::optional<Duration> option_in_command(std::string_view line, std::string_view program,
                                          std::string_view option, std::int64_t ns_per_unit);

std::unique_ptr<EchoParser> ping_parser(const LineReader& lines);
std::unique_ptr<EchoParser> windows_ping_parser(const LineReader& lines);
/// For PowerShell's Test-Connection.
std::unique_ptr<EchoParser> test_connection_parser(const LineReader& lines);
std::unique_ptr<EchoParser> fping_parser(const LineReader& lines);
std::unique_ptr<EchoParser> mtr_parser(const LineReader& lines);

}  // namespace flatline::trace
