#pragma once
// What a cluster has called dead, as its own logs, events and metrics tell it:
//
// - logs of products, by the patterns that are handed in (alarm_words.hpp)
// - events and conditions of Kubernetes' nodes as JSON, and the table of `kubectl get events`
// - answers of Prometheus, Grafana and VictoriaMetrics on `up`, `kube_node_status_condition`,
//   `ALERTS` and the like
// - tables: `node, down, up`, `time, node, state`, or a column of zeros and ones for each node
//
// Several files are read as one record. Those whose names differ only by a rotation are one
// observer; others are other observers of the same nodes.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"
#include "flatline/trace/alarm_words.hpp"
#include "flatline/trace/arrivals.hpp"

namespace flatline::trace {

/// What became of a node that was called dead.
enum class Fate : std::uint8_t {
  alive,    ///< It came back without a restart: a false alarm.
  crashed,  ///< It had restarted, or stayed away for more than an hour.
  planned,  ///< Somebody had it leave: a drain, an upgrade, a scale-down.
  unknown,  ///< The form does not tell when nodes are back.
  open,     ///< The record ends within an hour, and the node is not back yet.
};

struct Alarm {
  std::string node, zone;      ///< `zone` is empty where nothing tells it.
  std::int64_t at_ns = 0;      ///< Counted as AlarmLog::from_ns.
  std::int64_t length_ns = 0;  ///< Until the node was back, or the end of the record.
  Fate fate = Fate::alive;
  bool is_back = true;
  bool by_absence = false;  ///< It only counts as a crash because it was away for so long.
  std::size_t event = 0;    ///< Those that began together have the same.
  /// False if the node came back at an unknown time. `length_ns` is then an upper bound.
  bool has_length = true;
  bool beyond_timeout = false;  ///< Its reason is one that no timeout spares.
};

/// Lines that point to a cause of alarms.
struct Symptom {
  std::string words;        ///< "Refuting a suspect message"
  std::int64_t lines = 0;   ///< That have these words.
  std::int64_t alarms = 0;  ///< False alarms with such a line during or just around them.
};

/// A node whose own log is among the files.
struct OwnLog {
  std::string node;  ///< As alarms name it.
  std::string path;  ///< Without its rotation.
};

/// Longer absences count as crashes.
inline constexpr Duration kLongestAbsence = hours(1);

/// So many `dials` and `releases` of a log are kept.
inline constexpr std::size_t kMostValues = 8;

struct AlarmLog {
  std::string form;     ///< "a log of cassandra"
  std::string product;  ///< The one that speaks there, as its patterns are called, or nothing.
  std::vector<Alarm> alarms;  ///< By beginning. One that several observers saw stands there once.
  std::int64_t from_ns = 0;   ///< The first instant in the files.
  std::int64_t span_ns = 0;   ///< From there to the last one.
  /// Whether instants count from 1970 (UTC); else the files do not tell the year or the day.
  bool is_dated = false;
  std::int64_t nodes = 0;     ///< That the files name. 0 if they name sessions.
  std::int64_t left_out = 0;  ///< Lines or entries that tell of no node.
  /// How far instants may be off, where the state was only looked at now and then.
  Duration step{};
  bool tells_ends = true;  ///< Whether the form says when a node is back.
  /// How often the leader changed, where a log tells only that.
  std::optional<std::int64_t> leader_changes;
  std::vector<std::int64_t> leader_changed_at_ns;  ///< Every change, also where more is known.
  std::vector<Repair> repairs;
  bool is_of_leader = false;    ///< The log follows a leader. Its alarms are changes of the leader.
  bool names_sessions = false;  ///< Alarms name sessions, so the number of nodes is not known.
  /// Times that a node was marked and came back, but the product did not act. They are no alarms.
  std::int64_t without_act = 0;
  std::vector<Symptom> symptoms;
  std::vector<OwnLog> own_logs;
  std::vector<Doubt> doubts;
  /// What lines say of the setting that tune turns, and of the release. Each value stands once.
  std::vector<std::string> dials{}, releases{};
  bool is_of_lease = false;  ///< Its alarms are losses of a lease, which only a holder can have.

  [[nodiscard]] std::int64_t count(Fate fate) const;
  /// How long each false alarm took, in nanoseconds, by beginning. Those without a length are left
  /// out.
  [[nodiscard]] std::vector<std::int64_t> false_alarm_lengths() const;
  /// False alarms that a timeout longer by `longer` would have left, or may have left.
  [[nodiscard]] std::int64_t remaining(Duration longer) const;
};

/// Which patterns a log is read by.
struct AlarmWords {
  std::vector<LogWords> products;
  /// The user has named them: the files are logs, whatever they look like.
  bool are_given = false;
  /// A log without a line about a node is then a record of no alarms, and no mistake.
  bool may_be_quiet = false;
  /// Products that the user did not ask for. A log of one of them is named as such.
  std::vector<LogWords> others{};
  /// Products whose lines stand in the log of another one. They are not read, only pointed to.
  std::vector<LogWords> guests{};
};

/// Whether alarms are the leading kind of the file, as observe() reads it. Fails if the file cannot
/// be opened.
Result<bool> tells_of_alarms(const std::string& path, const AlarmWords& words);

/// Reads all files as one record. Fails, with file and line, on files of different forms, on one
/// that names no node, and on what it cannot read.
Result<AlarmLog> read_alarms(const std::vector<std::string>& paths, const AlarmWords& words);

}  // namespace flatline::trace
