#pragma once
// What programs like ping tell of their answers.

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/heartbeats/source.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {

/// An answer to a ping.
struct Echo {
  std::size_t run = 0;
  std::int64_t number = 0;
  std::int64_t time_ns = 0;   ///< There and back.
  std::int64_t stamp_ns = 0;  ///< When its line was written, if its run has stamps.
  std::int64_t line = 0;
};

/// One run of such a program to one target.
struct EchoRun {
  std::string target;
  std::int64_t first_line = 0;
  std::int64_t numbers_from = 0;        ///< The number of the first ping sent.
  std::int64_t highest = -1;            ///< Of all numbers told of, answered or not.
  std::optional<std::int64_t> sent;     ///< As the end says.
  std::optional<Duration> interval;     ///< Between pings, if the file tells.
  std::optional<std::int64_t> date_ns;  ///< What `date` printed above the run.
  std::int64_t step_ns = 0;             ///< How fine the stamps are; 0: there are none.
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

  /// Reads one line; `found` then has its answers.
  std::optional<Problem> read(std::string_view line);
  [[nodiscard]] const std::vector<Echo>& found() const { return found_; }

  /// The rest once all lines are read.
  [[nodiscard]] const std::vector<EchoRun>& runs() const { return runs_; }
  [[nodiscard]] virtual TraceFacts facts() const { return facts_; }
  /// Whether a run is read. `wanted` is the target that the user names, or empty.
  [[nodiscard]] virtual bool is_read(std::size_t run, const std::string& wanted) const {
    return wanted.empty() || runs_[run].target == wanted;
  }
  /// Why some runs are not read although no target is wanted; empty if all are.
  [[nodiscard]] virtual std::string why() const { return {}; }

 protected:
  /// A line without its wrappers, and without the stamp in front of it.
  virtual std::optional<Problem> take(std::string_view text, const std::optional<Stamp>& stamp) = 0;
  /// Adds an answer to its run. A problem if only some answers of the run have a stamp.
  std::optional<Problem> add(Echo echo, const std::optional<Stamp>& stamp);
  /// Begins a run at this line.
  std::optional<Problem> begin(EchoRun run);
  /// Whether this answer shows that the program was started again, although no title says so.
  [[nodiscard]] bool begins_again(const Echo& echo, const std::optional<Stamp>& stamp) const;

  const LineReader& lines_;
  std::vector<EchoRun> runs_;
  TraceFacts facts_;

 private:
  std::vector<Echo> found_;
  StampClock clock_, date_clock_;
  std::optional<std::int64_t> date_ns_;  // of a line since the last run began
  std::string buffer_;
};

/// Takes off the front of a line what docker, journald, ts or a loop have put there, and the stamp
/// of ping -D. Gives the stamp that is nearest to the program.
std::optional<Stamp> take_front_of_echo(std::string_view& text);

/// The value of an option in a command that stands in the file: "$ ping -i 0.2 db". Nothing if the
/// line does not call that program, or without the option.
std::optional<Duration> option_in_command(std::string_view line, std::string_view program,
                                          std::string_view option, std::int64_t ns_per_unit);

std::unique_ptr<EchoParser> ping_parser(const LineReader& lines);
std::unique_ptr<EchoParser> windows_ping_parser(const LineReader& lines);
/// Of PowerShell's Test-Connection.
std::unique_ptr<EchoParser> test_connection_parser(const LineReader& lines);
std::unique_ptr<EchoParser> fping_parser(const LineReader& lines);
std::unique_ptr<EchoParser> mtr_parser(const LineReader& lines);

}  // namespace flatline::trace
