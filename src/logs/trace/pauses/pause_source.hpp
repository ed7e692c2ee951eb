#pragma once
// What the readers of pause logs share.

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <tuple>

#include "trace/pauses/pauses.hpp"
#include "trace/text/line_reader.hpp"
#include "trace/time/line_times.hpp"

namespace flatline::trace {

/// What one file tells, before it is decided which of it counts.
struct ToldPauses {
  std::vector<Pause> pauses;  ///< Collections and the like.
  std::vector<Pause> stops;   ///< At safepoints.
  std::vector<Pause> stalls;  ///< Of single threads, which may be the same for many.
  std::int64_t stops_without_stamp = 0, passed_over = 0;
  std::int64_t repeated = 0;  ///< Pauses that stood in the file again, and are not in the lists.
  std::int64_t starts = 1;  ///< Of the process, as far as its clock shows.
  std::vector<std::int64_t> started_at;  ///< The starts whose instant a date or a wrapper shows.
  std::vector<std::int64_t> ran_at;      ///< Instants without a pause at which the process ran.
  std::optional<std::int64_t> since_1970;
  std::vector<PauseKind> kinds;
  std::vector<Repair> repairs;
  std::vector<std::string> notes;

  std::string form;  ///< "a log of Cassandra"

  [[nodiscard]] std::size_t size() const { return pauses.size() + stops.size() + stalls.size(); }
  [[nodiscard]] bool empty() const { return size() == 0; }
};

/// Where a reader of one format puts what it finds. Instants are those of the process's own clock,
/// in which it may start several times in one file.
class PauseCollector {
 public:
  explicit PauseCollector(const LineReader& lines) : lines_(lines) {}

  /// A new line. `written_ns`: when, by a stamp that another program put in front of it.
  void begin_line(std::optional<std::int64_t> written_ns) { written_ns_ = written_ns; }
  [[nodiscard]] std::optional<std::int64_t> written() const { return written_ns_; }
  /// The line's own stamp, and the date that stands beside it if one does.
  void own_stamp(std::int64_t ns, std::optional<std::int64_t> date_ns = {});

  /// The process was started at this stamp, which is a date.
  void started(std::int64_t ns) { told_.started_at.push_back(ns + shift_ns_); }
  /// The process logged its start or its stop at this date, so it ran then.
  void ran(std::int64_t ns) { told_.ran_at.push_back(ns + shift_ns_); }
  /// The next pause belongs to a new run of the process.
  void begin_run() { is_new_run_ = true; }

  /// A pause, or why it cannot be one: nothing tells when it was, or that is far before another
  /// one. `kind` is cut at its first number.
  std::optional<Problem> add(std::optional<std::int64_t> at_ns, std::int64_t length_ns,
                             std::string_view kind);
  /// Takes the pause back that add() has added last. REQUIRES: it did not fail.
  void take_back();
  /// The same of a stop at a safepoint, which may be without a stamp.
  std::optional<Problem> add_stop(std::optional<std::int64_t> at_ns, std::int64_t length_ns);
  /// The same of a thread that had to wait.
  std::optional<Problem> add_stall(std::optional<std::int64_t> at_ns, std::int64_t length_ns,
                                   std::string_view kind);
  void passed_over(std::int64_t lines = 1) { told_.passed_over += lines; }
  void repaired(std::string_view what);
  void note(std::string text) { told_.notes.push_back(std::move(text)); }

  [[nodiscard]] bool empty() const { return told_.empty(); }
  [[nodiscard]] std::size_t size() const { return told_.size(); }
  /// `since_1970`: what to add to the stamps in front, if that is known. Fails if the file holds
  /// two logs of the same time.
  Result<ToldPauses> take(std::optional<std::int64_t> since_1970);

 private:
  struct Span {
    std::int64_t first = 0, last = 0;
  };

  std::optional<Problem> place(std::optional<std::int64_t> at_ns, std::int64_t length_ns,
                               std::vector<Pause>& list);
  bool is_repeated(std::int64_t at_ns, std::int64_t length_ns, const std::vector<Pause>& list);
  void extend_spans(std::int64_t at_ns);
  std::size_t count(std::string_view kind);

  const LineReader& lines_;
  ToldPauses told_;
  std::optional<std::int64_t> written_ns_;
  std::optional<std::int64_t> own_ns_;      // the last own stamp
  std::int64_t shift_ns_ = 0;               // from the process's clock to that of its first start
  std::optional<std::int64_t> to_outside_;  // from the latter to dates, or to the stamps in front
  bool outside_is_date_ = false, is_new_run_ = false;
  std::vector<Span> spans_;    // each goes forwards in time
  std::optional<std::int64_t> last_ns_,
      before_ns_;                            // of the last two pauses; the last is in no span yet
  std::vector<Pause>* last_list_ = nullptr;  // that ends with the last pause
  std::size_t last_kind_ = 0;  // of told_.kinds
  // The shift of the latest pauses, by their own stamp, their length and whether they are stops.
  std::map<std::tuple<std::int64_t, std::int64_t, bool>, std::int64_t> seen_;
  bool was_repeated_ = false;
  std::int64_t starts_ = 1;  // up to the last pause that counts
};

/// What all files of one host tell: stops at safepoints instead of the collections among them.
PauseLog put_together(std::vector<ToldPauses> files, Duration threshold);

/// Reads the lines of one format.
class PauseParser {
 public:
  PauseParser() = default;
  PauseParser(const PauseParser&) = delete;
  PauseParser& operator=(const PauseParser&) = delete;
  virtual ~PauseParser() = default;

  /// A line, without what other programs have put in front of it.
  virtual std::optional<Problem> take(std::string_view line) = 0;
  /// Where a line says something, if its own stamp stands in front of that; 0: nowhere.
  [[nodiscard]] virtual std::size_t said_at(std::string_view /*line*/) const { return 0; }
  /// Whether the text so far stops within a pause.
  [[nodiscard]] virtual bool unfinished() const { return false; }
  /// Called once all lines are read. Gives the name of the form if it is not that of the list.
  virtual Result<std::string> finish() { return std::string(); }
};

std::unique_ptr<PauseParser> unified_parser(const LineReader& lines, PauseCollector& out);
std::unique_ptr<PauseParser> hotspot_parser(const LineReader& lines, PauseCollector& out);
std::unique_ptr<PauseParser> jrockit_parser(const LineReader& lines, PauseCollector& out);
std::unique_ptr<PauseParser> openj9_parser(const LineReader& lines, PauseCollector& out);
std::unique_ptr<PauseParser> flight_parser(const LineReader& lines, PauseCollector& out);
/// Pauses that programs log themselves, beside much else.
std::unique_ptr<PauseParser> pause_line_parser(const LineReader& lines, PauseCollector& out);

/// Takes the lines of one file as they come, and gives its pauses.
class PauseScan {
 public:
  /// `format`: a log of a collector, or Format::pause_lines for any other text.
  PauseScan(const LineReader& lines, Format format);

  /// Whether the line told of a pause.
  bool take(std::string_view text);
  /// The gzip stream of the file stops before its end.
  void cut_off() { out_.repaired("last line cut off"); }
  /// Whether any line was about a pause, even a damaged one.
  [[nodiscard]] bool has_begun() const { return has_begun_; }
  Result<ToldPauses> finish();

 private:
  std::optional<Problem> read(std::string_view text);

  const LineReader& lines_;
  Format format_;
  PauseCollector out_;
  std::unique_ptr<PauseParser> parser_;
  LineTimes times_;
  std::optional<Moment> written_;
  std::string container_;
  bool has_begun_ = false;
  std::optional<Problem> problem_;
};

/// What the files of one host tell together.
PauseLog log_of_host(std::vector<ToldPauses> files, Duration threshold);

/// Whether a line, without blanks at its ends, can only stand in a log in that format.
bool is_unified(std::string_view line);
bool is_hotspot(std::string_view line);
bool is_jrockit(std::string_view line);
bool is_openj9(std::string_view line);
bool is_flight_record(std::string_view line);
bool is_pause_line(std::string_view line);
bool is_histogram_log(std::string_view line);
/// Whether a program logs a pause, its start or its stop in this line.
bool is_line_of_run(std::string_view line);

/// "Total time for which application threads were stopped: 0.0123 seconds", which the HotSpot of
/// all ages writes: its length if the line has one.
std::optional<std::int64_t> stopped_for(std::string_view line);

/// A table with a column of times and one of pauses.
bool is_pause_table(std::span<const std::string_view> lines);
Result<ToldPauses> read_pause_table(LineReader lines);

/// Pauses of a log of histograms.
Result<PauseLog> read_histogram_log(LineReader lines, const PauseOptions& options);

}  // namespace flatline::trace
