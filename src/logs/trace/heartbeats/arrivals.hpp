#pragma once
// Recorded arrivals of heartbeats, read one by one in constant memory. What the file is, is told
// from many of its first lines:
//
// - a recording of ours (recording.hpp): "# flatline trace 1"; its columns are known;
// - the output of `ping` with -D (time stamps in brackets): round trips, lost replies seen by their
//   numbers;
// - the output of `fping` with -D and -l or -c, one of its targets;
// - the output of `tcpdump`, and captures of packets (pcap, pcapng);
// - a log: lines with a time in front, or JSON objects. Lines that tell of no heartbeat are left
//   out;
// - a table, as programs write it and spreadsheets save it. With a column of send times, a row
//   without an arrival is a message that was lost. A table of probes is read like a ping: a row has
//   a round trip, or says that it failed.
//
// Plain or gzip. Times may be written in any usual way. One file may have the heartbeats of several
// senders.
//
// Other formats that "flatline fit" reads are told as well, and refused here: pauses.hpp and
// rtt_matrix.hpp read them.
//
// What is harmless is repaired, counted and told (Repair); all else is a problem with file and
// line.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"

namespace flatline::trace {

/// Which columns of a table to read. A column is given by its name in the header or by its number,
/// from 1. Recordings and pings have no choice of columns: there any option is a problem.
struct ArrivalOptions {
  /// Of the arrival times. "": the only column, else the one that is called arrival, received, rx,
  /// timestamp, time or the like (with or without a unit, "rx_ns"), else the only one with dates.
  std::string column;
  /// Of the times, where they are bare numbers: ns us ms s. "": the end of the column's name tells
  /// ("rx_ns"); the two must agree. Times since 1970 and those with a clock need none.
  std::string unit;
  /// Of the sequence numbers (whole, from 0); "": the one that counts and is called so, if any.
  std::string seq_column;
  /// Of the send times; "": none. In the unit of its own name, else in that of the arrivals.
  std::string send_column;
  /// Which sender's heartbeats, by its name as it stands there; of fping, which target. "": all of
  /// them; of fping the only one.
  std::string target;
  /// Refuse times in tables that are finer than a nanosecond, instead of rounding them.
  bool whole_nanoseconds = false;
  /// Of the round trips, one for each target, and their unit if the file states none: "2,3:ms".
  /// "": those that are called so. "none": no column holds any.
  std::string round_trips{};
};

/// One heartbeat as recorded.
struct Arrival {
  LocalInstant at{};                 ///< By the receiver's clock; its zero is the recorder's.
  std::optional<std::int64_t> seq;   ///< In recordings and pings, and where a column counts; with
                                     ///< send_column alone the row's number, from 0. It goes on
                                     ///< where a sender began again.
  std::optional<LocalInstant> sent;  ///< With send_column, in recordings and pings; by the sender's
                                     ///< clock.
  std::int64_t skipped = 0;          ///< Numbers up to seq that were never sent.
  std::optional<Duration> waited;    ///< Recordings: how long it lay in the receiver's socket.
  std::size_t sender = 0;            ///< Its place in ArrivalReader::senders().
};

enum class Format : std::uint8_t {
  table,
  recording,
  ping,
  ping_windows,
  ping_powershell,
  fping,
  mtr,
  ping_summary,   ///< Averages, which are refused.
  matrix,         ///< Of round trips: rtt_matrix.hpp.
  gc_unified,     ///< Logs of pauses, from here on: pauses.hpp.
  gc_hotspot,     //
  gc_jrockit,     //
  gc_openj9,      //
  gc_flight,      //
  pause_table,    //
  pause_lines,    //
  histogram_log,  //
  kubernetes,     ///< What was called dead, from here on: alarms.hpp. Events and nodes as JSON.
  kubernetes_yaml,
  event_rows,   ///< The table of `kubectl get events`.
  samples,      ///< Answers of Prometheus and Grafana.
  alarm_table,  //
  product_log,  ///< Only the product's patterns tell it.
  log,          ///< Lines with a time in front: heartbeats, from here on.
  json_lines,   //
  leases,       ///< Renewals of Kubernetes' leases, from Prometheus.
  tcpdump,      //
  pcap,         //
  pcapng,       //
  /// Round trips without times: durations.hpp.
  round_trip_list,
};

/// What a file holds.
enum class Kind : std::uint8_t { heartbeats, pauses, round_trips, alarms };

/// The format of a file by many of its first lines. Fails only if it cannot be read.
Result<Format> format_of(const std::string& path);
Kind held_by(Format format);
/// Whether it is a log of pauses.
bool is_pause_log(Format format);
/// "a table", "the output of ping"
std::string_view name_of(Format format);

/// Whether sent and at are read from the same clock. A ping's are; a table does not say.
enum class Clocks : std::uint8_t { unknown, one, two };

/// Something harmless that was put right while reading.
struct Repair {
  std::string what;        ///< "repeated header", "last line cut off", "time stepped back" ...
  std::int64_t count = 0;  ///< 0: nothing was put right, but this should be known.
  std::int64_t first_line = 0;
};

/// A reason to distrust what was read.
struct Doubt {
  std::string text;          ///< Whole sentences.
  bool may_be_more = false;  ///< The true rate of trouble may be higher than the one that was read.
  bool may_be_fewer = false;  ///< It may be lower.
};

/// Lines that are left out although they tell of a heartbeat.
struct OtherWords {
  std::int64_t count = 0, first_line = 0;
};

/// What a file says of itself.
struct TraceFacts {
  Format format = Format::table;
  Clocks clocks = Clocks::unknown;
  bool round_trip = false;                 ///< at - sent is a round trip (ping), not one way.
  std::optional<Duration> interval;        ///< Nominal heartbeat interval; recordings.
  std::optional<std::int64_t> sent_total;  ///< Heartbeats sent (skipped ones not counted); known
                                           ///< once the end has been read, if the file tells.
  std::int64_t numbers_from = 0;           ///< The number of the first heartbeat sent.
  bool waits = false;         ///< The sender sends nothing while it waits: no silence can be told.
  std::int64_t left_out = 0;  ///< Lines or packets so far that are no heartbeats.
  /// Tables with send_column: rows without an arrival so far. If there are none, and no
  /// seq_column, the numbers of rows do not tell what was lost.
  std::int64_t lost_rows = 0;
  bool numbered_by_rows = false;  ///< seq is the row's number.
  /// What to add to the times to count them from 1970 (UTC, or the clock on the wall if no zone is
  /// given), in ns; known once the end has been read, if the file tells.
  std::optional<std::int64_t> since_1970;
  std::vector<Repair> repairs;     ///< Of what has been read so far.
  std::vector<std::string> notes;  ///< What else a user should know of how it was read.
  bool newest_first = false;       ///< No arrival is given before the end has been read.
  std::int64_t headers_again = 0;  ///< So often a second file seems to begin within it.
  OtherWords other_words;
  std::vector<Doubt> doubts{};  ///< Known once the end has been read.
  /// If the lines or their senders were guessed: a sentence that shows the first line taken. Also
  /// which columns are taken for round trips, and which are not.
  std::string guess{};
  std::string guessed_form{};  ///< Equal for files whose lines were guessed alike.
  bool of_probes = false;      ///< Each row is a probe, and one that failed has its row too.

  /// The first doubt by which the file may hide failures; empty if there is none.
  [[nodiscard]] std::string doubt_on_rates() const {
    for (const Doubt& doubt : doubts) {
      if (doubt.may_be_more) return doubt.text;
    }
    return "";
  }
};

class Feed;

/// Reads arrivals in file order. Not for several threads at once.
class ArrivalReader {
 public:
  /// Opens the file and reads up to its first row. Fails on: a file that cannot be read or has no
  /// arrivals, an unknown unit or none, a column that is not there or not told (naming those that
  /// are).
  static Result<ArrivalReader> open(const std::string& path, const ArrivalOptions& options);
  /// The same of a log that grows (feed.hpp), whose beginning open() has found to be of `format`.
  /// REQUIRES: the feed outlives the reader.
  static Result<ArrivalReader> follow(const std::string& name, Feed& feed, Format format,
                                      const ArrivalOptions& options);

  ArrivalReader(ArrivalReader&&) noexcept;
  ArrivalReader& operator=(ArrivalReader&&) noexcept;
  ~ArrivalReader();

  /// The next arrival, or nothing after the last. Times are converted exactly from decimal to whole
  /// nanoseconds (what is finer is rounded to the nearest, ties to even); never through floating
  /// point. They may be negative and may repeat. Fails, with file, line and column, on: a field
  /// that is not a number, NaN or infinity, a number past 64 bits of nanoseconds, a row with more
  /// or fewer fields than the first line, a blank line between rows, a time before the one above it
  /// or more than kLongestTime after the first, and all that LineReader names. REQUIRES: no earlier
  /// call failed.
  Result<std::optional<Arrival>> next();

  /// After next() has failed: whether that was about one row, so that it may be called again.
  bool pass_over_problem();
  /// From now on next() fails at each damaged row of a table, instead of leaving a few out.
  void report_damage();

  /// What the file says of itself, as far as it has been read.
  [[nodiscard]] const TraceFacts& facts() const;

  /// The line of the arrival that next() gave last.
  [[nodiscard]] std::int64_t line() const;

  /// The same of one sender: of several, each has its own numbers.
  [[nodiscard]] TraceFacts facts_of(std::size_t sender) const;

  /// Names of the senders so far; "" if the file does not tell.
  [[nodiscard]] const std::vector<std::string>& senders() const;

 private:
  struct State;
  explicit ArrivalReader(std::unique_ptr<State> state);
  std::unique_ptr<State> x_;
};

}  // namespace flatline::trace
