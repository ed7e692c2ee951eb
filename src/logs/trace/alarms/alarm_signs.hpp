#pragma once
// What the readers of alarms share. A sign is one statement about a node, such as "down" or "up",
// whatever format it came from.

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/alarms/alarms.hpp"

namespace flatline::trace {

/// Limits for all files together. More would take over 500 MB of memory.
inline constexpr std::size_t kMostSigns = 1'800'000, kMostNames = 1'000'000;
/// Instants lie from 1938 to 2109, so that their differences do not overflow.
inline constexpr std::int64_t kEarliestSignNs = -1'000'000'000'000'000'000,
                              kLatestSignNs = 4'400'000'000'000'000'000;
/// The error for files that exceed these limits.
Problem too_many_signs(const std::string& path);
/// "3d", "5h", "20m"
std::string rough_span(Duration time);

/// Gives each name a number. The empty name has 0.
class Names {
 public:
  Names() = default;
  Names(const Names&) = delete;
  Names& operator=(const Names&) = delete;
  Names(Names&&) = default;
  Names& operator=(Names&&) = default;
  ~Names() = default;

  std::uint32_t place_of(std::string_view name);
  const std::string& operator[](std::uint32_t place) const { return names_[place]; }
  [[nodiscard]] std::size_t size() const { return names_.size(); }

 private:
  std::deque<std::string> names_{""};
  std::map<std::string_view, std::uint32_t> places_;  // views into `names_`
};

/// What one observer says of one node.
struct NodeSign {
  std::int64_t at_ns = 0;
  std::uint32_t node = 0, id = 0;  ///< Indices into Names; 0: not given.
  std::uint32_t observer = 0;
  std::uint32_t file = 0, line = 0;  ///< The file is an index into Names; 0: unknown.
  Sign sign = Sign::down;
  bool is_self = false;    ///< The sign is about the observer itself.
  bool is_change = false;  ///< Derived from a change of the leader, not read from a line.
  std::uint8_t for_s = 0;  ///< For Sign::nothing: how long the observer's alarms are ignored.
};

/// The writer of a log: a file with its rotations, a container, or a host in a syslog.
struct Observer {
  std::string name, path;
  std::int64_t last_ns = 0;  ///< The end of its log.
};

/// What the patterns of a log can show. Metrics and tables have the defaults.
struct LogCapabilities {
  bool is_log = false;      ///< A line is an event, so a second `down` may be a second alarm.
  bool may_repeat = false;  ///< The patterns are guessed or given: a `down` may be repeated.
  bool shows_returns = true;
  bool shows_restarts = true;  ///< Even without the node's own log.
  bool shows_stops = true;
  bool names_sessions = false;
  bool names_addresses = false;  ///< A node is all clients at one address.
  bool names_roles = false;      ///< A node is a role, which several nodes may have in turn.
  bool may_go_blind = false;     ///< A log shows alarms only while its writer has a role.
  bool refers_above = false;     ///< A verdict without a node is about the last `named` node.
  bool is_nameless = false;      ///< Each writer watches one thing, and does not name it.
};

/// Everything that the files say about their nodes.
struct Signs {
  std::vector<NodeSign> all;
  Names names;
  std::vector<Observer> observers;  ///< Of logs only.
  LogCapabilities capabilities;
};

/// Collects the signs of a record and the time that it covers.
class SignCollector {
 public:
  SignCollector() = default;
  explicit SignCollector(Signs signs) : signs_(std::move(signs)) {}

  /// `observer` tells the observers within one file apart.
  void add(std::int64_t at_ns, Sign sign, std::string_view node, std::string_view id = {},
           std::uint32_t observer = 0);
  /// Like add(), but does not extend the span: the sign may date from before the record.
  void add_outside_span(std::int64_t at_ns, Sign sign, std::string_view node,
                        std::string_view id = {});
  void in_zone(std::string_view node, std::string_view zone);
  void extend_span(std::int64_t at_ns);
  /// Notes a time with samples. If there are any, the time between them is no part of the span.
  void watched(std::int64_t from_ns, std::int64_t to_ns) { watched_.emplace_back(from_ns, to_ns); }
  /// Calls watched() for each run of signs, if they repeat the states of the nodes at an interval.
  void watch_polls();

  /// Set the file and line of the next signs, for `inspect --lines`.
  void in_file(const std::string& path) { file_ = signs_.names.place_of(path); }
  void at_line(std::int64_t line) { line_ = static_cast<std::uint32_t>(line); }

  [[nodiscard]] bool is_empty() const { return signs_.all.empty(); }
  /// An error if there were too many signs or names, or a time out of range. Signs beyond the limit
  /// are dropped.
  [[nodiscard]] std::optional<Problem> overflow() const;

  [[nodiscard]] std::int64_t count(Sign sign) const {
    return counts_.at(static_cast<std::size_t>(sign));
  }
  [[nodiscard]] const Signs& signs() const { return signs_; }
  LogCapabilities& capabilities() { return signs_.capabilities; }
  /// Copies the signs of one file, keeps its observers apart from those of other files, and shifts
  /// its times by `shift_ns`.
  void take(const SignCollector& other, std::uint32_t observer, std::int64_t shift_ns = 0);

  /// Fills in the alarms of all observers, and the doubts about them. Consumes the signs.
  void write_to(AlarmLog& log);

 private:
  void note(NodeSign sign, std::string_view node, std::string_view id);
  std::int64_t leave_out_holes(AlarmLog& log);

  Signs signs_;
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> taken_observers_;
  std::map<std::string, std::string, std::less<>> zones_;
  std::array<std::int64_t, kSigns> counts_{};
  std::uint32_t file_ = 0, line_ = 0;
  bool any_ = false, is_full_ = false, is_far_off_ = false;
  std::int64_t first_ns_ = 0, last_ns_ = 0;
  std::vector<std::pair<std::int64_t, std::int64_t>> watched_;
};

}  // namespace flatline::trace
