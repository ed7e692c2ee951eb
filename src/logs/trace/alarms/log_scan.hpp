#pragma once
// Matches each line of a log against the patterns of all products.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/alarms/alarm_forms.hpp"
#include "trace/alarms/alarm_signs.hpp"
#include "trace/alarms/near_lines.hpp"
#include "trace/time/coverage.hpp"
#include "trace/time/line_times.hpp"

namespace flatline::trace {

/// Whether this sign reports an alarm, or a leader that may be new.
constexpr bool is_verdict(Sign sign) {
  return sign == Sign::down || sign == Sign::still_down || sign == Sign::left ||
         sign == Sign::flapped || sign == Sign::leads || sign == Sign::gives_up;
}

/// The result for one file. Its times are still on the file's own clock.
struct ScannedLog {
  /// The lines that match one telling.
  struct Matches {
    std::vector<NodeSign> signs;  ///< `observer` is an index into `writers`.
    std::vector<Dating> datings;  ///< One for each sign.
    std::int64_t lines = 0, verdicts = 0, marks = 0;
    std::int64_t without_time = 0, first_without_time = 0;  ///< Verdicts above the first stamp.
    std::int64_t failures = 0;  ///< Matching lines that also have a phrase of failure.
    std::vector<std::string> dials, releases;  ///< As in AlarmLog.
    std::string first_verdict;                 ///< The number and the text of its line.
    std::map<std::uint32_t, Sign> sights;      ///< By writer: its last `witness` or `blind`.
  };

  std::string path;
  std::map<std::pair<std::size_t, std::size_t>, Matches> matches;  ///< By product and telling.
  /// By guest: the lines that match a verdict of the guest and no pattern of another product.
  std::map<std::size_t, std::int64_t> of_guests;
  Names writers;
  /// If the file is several concatenated logs: the first line of each, except the first.
  std::vector<std::uint32_t> cuts;
  std::int64_t lines = 0;                        ///< Without blank lines.
  std::int64_t failures = 0, first_failure = 0;  ///< Lines with a phrase of failure (words.txt).
  std::int64_t near_lines = 0;  ///< That nearly fit a given or guessed pattern for alarms.
  std::string first_near_line;  ///< Its number and its text.
  LineTimes times;
  std::array<Coverage, 3> coverage;          ///< By Dating.
  std::optional<std::int64_t> journal_ends;  ///< From the header of journalctl, since 1970.
};

/// Adds a value that is new, unless there are kMostValues already.
void add_value(std::vector<std::string>& values, std::string_view value);

class LogScanner {
 public:
  /// `names` collects the names of nodes and files, and must outlive the scanner. The verdicts of
  /// `guests` are only counted.
  LogScanner(std::vector<LogWords> products, const std::vector<LogWords>& guests, Names& names);

  /// Whether the line has a verdict or a mark of a product. Records nothing.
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
  void note(const SignFinder::Found& found, std::uint32_t writer, std::string_view line,
            std::int64_t number, bool has_stamp);

  // Indices into the finder's products. Guests follow the products, and the phrases of failure come
  // last.
  std::size_t first_guest_, of_failures_;
  std::size_t unknown_;  // the given or guessed patterns, if there are any
  NearLines near_;
  SignFinder finder_;
  Names& names_;
  std::map<std::string, std::string> zones_;
  std::size_t signs_ = 0;

  ScannedLog log_;
  std::uint32_t file_ = 0;
  bool stamps_late_ = false;         // an alarm had its time behind its message
  std::optional<Moment> last_;       // of the last line with a stamp
  std::optional<Moment> inherited_;  // the same, unless that line was years off
  // The time and number of the last three lines with a timestamp, the oldest first.
  std::vector<std::pair<std::int64_t, std::int64_t>> recent_;
  // Signs that take the time of the next timestamp, as indices into `log_.matches`.
  std::vector<std::pair<ScannedLog::Matches*, std::size_t>> waiting_;
};

/// A product that may have written the files: its index, that of its telling, and the evidence.
struct ProductMatch {
  std::size_t product = 0, telling = 0;
  std::int64_t verdicts = 0, marks = 0, lines = 0;
  bool gives_nodes_up = false;  ///< It has verdicts on nodes, not only on leaders.
};
/// The products that match at least one line, the likeliest first.
std::vector<ProductMatch> product_matches(const std::vector<ScannedLog>& logs);

/// Adds doubts on lines of the product that are not counted.
void doubt_lines(const std::vector<ScannedLog>& logs, const ProductMatch& match, AlarmLog& log);
/// Adds a doubt if the logs could not have shown an alarm for much of their time. `advice`: which
/// log would.
void doubt_sight(const Signs& signs, const std::string& advice, AlarmLog& log);
/// Adds doubts if the span has long gaps or outlying timestamps.
void doubt_span(const Coverage::Span& span, AlarmLog& log);
/// Adds a doubt if files of other programs may have made the span longer. `covered`: by the path of
/// each log without its rotation.
void doubt_other_files(const std::vector<ScannedLog>& logs, const ProductMatch& match,
                       const std::map<std::string, Coverage>& covered, AlarmLog& log);

/// Collects the signs of one product from all files, on one clock.
SignsRead signs_of(std::vector<ScannedLog> logs, const ProductMatch& match, const Telling& telling,
                   Names names);

}  // namespace flatline::trace
