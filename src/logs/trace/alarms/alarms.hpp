#pragma once
// The nodes that a cluster has declared dead, from its own logs, events and metrics:
//
// - logs of products, by the patterns that are handed in (alarm_words.hpp)
// - events and conditions of Kubernetes' nodes as JSON, and the table of `kubectl get events`
// - answers of Prometheus, Grafana and VictoriaMetrics on `up`, `kube_node_status_condition`,
//   `ALERTS` and the like
// - tables: `node, down, up`, `time, node, state`, or a column of zeros and ones for each node
//
// Several files are read as one record. Files whose names differ only by a rotation are one
// observer. Other files are further observers of the same nodes.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"
#include "trace/alarms/alarm_words.hpp"
#include "trace/heartbeats/arrivals.hpp"

namespace flatline::trace {

/// What became of a node that was called dead.
enum class Fate : std::uint8_t {
  alive,    ///< It came back without a restart: a false alarm.
  crashed,  ///< It had restarted, or stayed away for too long.
  planned,  ///< It was taken out on purpose: a drain, an upgrade, a scale-down.
  unknown,  ///< The format does not show when nodes are back.
  open,     ///< The record ends before that, and the node is not back yet.
};

struct Alarm {
  std::string node, zone;      ///< `zone` is empty where nothing tells it.
  std::int64_t at_ns = 0;      ///< On the same clock as AlarmLog::from_ns.
  std::int64_t length_ns = 0;  ///< Until the node was back, or the end of the record.
  Fate fate = Fate::alive;
  bool is_back = true;
  bool by_absence = false;  ///< It only counts as a crash because it was away for so long.
  std::size_t event = 0;    ///< Alarms that began together have the same number.
  /// False if the node came back at an unknown time. `length_ns` is then an upper bound.
  bool has_length = true;
  bool beyond_timeout = false;  ///< No longer timeout is taken to prevent it.
  bool may_remain = false;      ///< Its Regularity leaves open whether a longer timeout does.
};

/// Lines that point to a cause of alarms.
struct Symptom {
  std::string words;        ///< "Refuting a suspect message"
  std::int64_t lines = 0;   ///< That have these words.
  std::int64_t alarms = 0;  ///< False alarms with such a line during or just around them.
};

/// Alarms that are too regular for chance. Their cause may need another cure than a timeout.
struct Regularity {
  enum class Kind : std::uint8_t {
    age,      ///< They come at a fixed time after their node has connected or returned.
    period,   ///< They come at a fixed period.
    at_once,  ///< They strike most nodes together.
  };
  Kind kind = Kind::age;
  Duration shortest{}, longest{};   ///< The age or the period, which may differ between nodes.
  std::int64_t alarms = 0, of = 0;  ///< `of`: all but planned alarms and those of a restart.
  bool is_spared = false;           ///< Otherwise its alarms `may_remain`.
};

/// A node whose own log is among the files.
struct OwnLog {
  std::string node;  ///< As alarms name it.
  std::string path;  ///< Without its rotation.
};

/// Longer absences count as crashes, unless the user names another time.
inline constexpr Duration kLongestAbsence = hours(1);

/// The most `dials` and `releases` that are kept for a log.
inline constexpr std::size_t kMostValues = 8;

struct AlarmLog {
  std::string form;  ///< "a log of cassandra"
  /// The product that wrote the files, by the name of its patterns; or empty.
  std::string product;
  /// Sorted by beginning. An alarm that several observers saw is listed once.
  std::vector<Alarm> alarms;
  std::int64_t from_ns = 0;  ///< The first instant in the files.
  std::int64_t span_ns = 0;  ///< From there to the last one.
  /// Whether instants count from 1970 (UTC); else the files do not tell the year or the day.
  bool is_dated = false;
  std::int64_t nodes = 0;     ///< How many nodes the files name. 0 if they name sessions.
  std::int64_t left_out = 0;  ///< Lines or entries that tell of no node.
  /// For sampled states: the sampling interval, by which times may be off.
  Duration step{};
  bool tells_ends = true;  ///< Whether the form says when a node is back.
  /// How often the leader changed, if the log shows nothing else.
  std::optional<std::int64_t> leader_changes;
  /// The time of every change, also if the log shows more.
  std::vector<std::int64_t> leader_changed_at_ns;
  std::vector<Repair> repairs;
  bool is_of_leader = false;    ///< The log follows a leader. Its alarms are changes of the leader.
  bool names_sessions = false;  ///< Alarms name sessions, so the number of nodes is not known.
  /// Times that a node was marked and came back, but the product did not act. They are no alarms.
  std::int64_t without_act = 0;
  std::vector<Symptom> symptoms;
  std::vector<OwnLog> own_logs;
  std::vector<Doubt> doubts;
  /// The values that the log gives for the setting that tune turns, and for the release. Each value
  /// is listed once.
  std::vector<std::string> dials{}, releases{};
  bool is_of_lease = false;  ///< Its alarms are losses of a lease, which only a holder can have.
  TellingLimits limits{};    ///< Of the lines that were read.
  std::vector<Regularity> regularities{};
  std::optional<Duration> crash_after{};  ///< In place of kLongestAbsence.

  [[nodiscard]] std::int64_t count(Fate fate) const;
  /// How long each false alarm took, in nanoseconds, by beginning. Those without a length are left
  /// out.
  [[nodiscard]] std::vector<std::int64_t> false_alarm_lengths() const;
  /// How many false alarms would, or might, remain if the timeout were longer by `longer`.
  [[nodiscard]] std::int64_t remaining(Duration longer) const;
};

/// Which patterns a log is read by.
struct AlarmWords {
  std::vector<LogWords> products;
  /// The user gave these patterns, so the files are logs, whatever they look like.
  bool are_given = false;
  /// A log without a line about a node counts as a record without alarms, not as an error.
  bool may_be_quiet = false;
  /// Products that the user did not ask for. A log of one of them is still recognised.
  std::vector<LogWords> others{};
  /// Products whose lines appear in the log of another product. Their alarms are not read; a note
  /// only mentions them.
  std::vector<LogWords> guests{};
  /// Whether the patterns of a log that no product has written may be guessed.
  bool may_guess = true;
};

}  // namespace flatline::trace
