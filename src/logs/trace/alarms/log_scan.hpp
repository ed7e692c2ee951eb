#pragma once
// Logs of products: what each line says by the patterns of every product.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/alarms/alarm_forms.hpp"
#include "trace/alarms/alarm_signs.hpp"
#include "trace/time/coverage.hpp"
#include "trace/time/line_times.hpp"

namespace flatline::trace {

/// Whether a line with this sign tells of an alarm, or of a leader that may be a new one.
constexpr bool is_verdict(Sign sign) {
  return sign == Sign::down || sign == Sign::still_down || sign == Sign::left ||
         sign == Sign::flapped || sign == Sign::leads || sign == Sign::gives_up;
}

/// What one file says. Its instants are those of its own stamps.
struct ScannedLog {
  /// The lines that one way of telling fits.
  struct Told {
    std::vector<NodeSign> signs;  ///< `observer` is a place in `writers`.
    std::vector<Dating> datings;  ///< Of each sign.
    std::int64_t lines = 0, verdicts = 0, marks = 0;
    std::int64_t without_time = 0, first_without_time = 0;  ///< Verdicts above the first stamp.
    std::int64_t failures = 0;  ///< Lines that also speak of a failure in common words.
    std::vector<std::string> dials, releases;  ///< As in AlarmLog.
  };

  std::string path;
  std::map<std::pair<std::size_t, std::size_t>, Told> told;  ///< By product and telling.
  /// By guest: lines with a verdict of it, and with none of a product that is read.
  std::map<std::size_t, std::int64_t> of_guests;
  Names writers;
  /// Where several logs stand below each other: the first line of each but the first.
  std::vector<std::uint32_t> cuts;
  std::int64_t lines = 0;                        ///< That are not blank.
  std::int64_t failures = 0, first_failure = 0;  ///< Lines that speak of a failure in common words.
  LineTimes times;
  std::array<Coverage, 3> coverage;          ///< By Dating.
  std::optional<std::int64_t> journal_ends;  ///< As its header says, since 1970.
};

/// Adds a value that is new, unless there are kMostValues already.
void add_value(std::vector<std::string>& values, std::string_view value);

/// Takes the lines of logs as they come.
class LogScanner {
 public:
  /// `names` gets those of nodes and files, and outlives the scanner. The verdicts of `guests` are
  /// only counted.
  LogScanner(std::vector<LogWords> products, const std::vector<LogWords>& guests, Names& names);

  /// Whether the line has a verdict or a mark of a product. Nothing is noted.
  bool knows(std::string_view line);
  void begin(const std::string& path);
  void take(std::string_view line, std::int64_t number);
  /// Fails if the files so far have more signs than the limit.
  Result<ScannedLog> end();

  [[nodiscard]] const std::map<std::string, std::string>& zones() const { return zones_; }

 private:
  void note_time(const Moment& moment);
  void look_for_cut(const Moment& moment, std::int64_t number);
  void correct(const LineTimes::Correction& correction);
  void note(const SignFinder::Found& found, std::uint32_t writer, std::int64_t number,
            bool has_stamp);

  // Places among the products: guests stand behind the others, and the common words last.
  std::size_t first_guest_, of_failures_;
  SignFinder finder_;
  Names& names_;
  std::map<std::string, std::string> zones_;
  std::size_t signs_ = 0;
  std::string buffer_;

  ScannedLog log_;
  std::uint32_t file_ = 0;
  std::optional<Moment> last_;       // of the last line with a stamp
  std::optional<Moment> inherited_;  // the same, unless that line was years off
  // The last three lines with a stamp, the oldest first: the instant, and the line.
  std::vector<std::pair<std::int64_t, std::int64_t>> recent_;
  // Signs that take the time of the next stamp, by their place in `log_.told`.
  std::vector<std::pair<ScannedLog::Told*, std::size_t>> waiting_;
};

/// The place of the product whose log the files are, and of its way of telling.
struct Author {
  std::size_t product = 0, telling = 0;
  std::int64_t verdicts = 0, marks = 0, lines = 0;
  bool gives_nodes_up = false;  ///< It tells of more than leaders.
};
/// The products that any line fits, the likeliest first.
std::vector<Author> authors_of(const std::vector<ScannedLog>& logs);

/// Adds doubts on lines of the product that are not counted.
void doubt_lines(const std::vector<ScannedLog>& logs, const Author& author, AlarmLog& log);
/// Adds doubts on a span that its lines do not fill.
void doubt_span(const Coverage::Span& span, AlarmLog& log);
/// Adds a doubt if files of other programs may have made the span longer. `covered`: by the path of
/// each log without its rotation.
void doubt_other_files(const std::vector<ScannedLog>& logs, const Author& author,
                       const std::map<std::string, Coverage>& covered, AlarmLog& log);

/// Puts what one product says in all files on one clock.
SignsRead signs_of(std::vector<ScannedLog> logs, const Author& author, const Telling& telling,
                   Names names);

}  // namespace flatline::trace
