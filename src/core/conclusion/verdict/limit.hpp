#pragma once
// Compares a count of false alarms with a limit. `tune`, `check`, `bound` and `watch` share this
// rule.

#include <cstdint>
#include <map>
#include <vector>

#include "conclusion/verdict/verdict.hpp"
#include "flatline/base/time.hpp"
#include "qos/intervals.hpp"

namespace flatline::conclusion {

/// The false alarms of one setting in a record. A silence that causes an alarm only with some
/// probability counts with that probability, so the numbers need not be whole.
struct Count {
  double least = 0;     ///< The certain false alarms.
  double expected = 0;  ///< Adds the false alarms of unknown length.
  double most = 0;      ///< Adds the alarms that may be false: open, or of unknown outcome.
  /// The 95 % interval of the true mean for a record of this length. Clustered alarms widen it.
  qos::Bounds bounds{};
  /// The setting is so quick that the record cannot show all its false alarms. `bounds.hi` is then
  /// no upper bound.
  bool may_be_more = false;
};

/// How much was watched on each day of a record. Times count from the record's beginning.
class WatchedDays {
 public:
  /// Records that `nodes` nodes were watched during this time. A negative number removes them
  /// again.
  void add(Duration from, Duration to, double nodes = 1);
  [[nodiscard]] const std::vector<double>& node_seconds() const { return node_seconds_; }

 private:
  std::vector<double> node_seconds_;
};

/// Counts false alarms and measures their clustering. Alarms that overlap, or that crowd into bad
/// days or weeks, are weaker evidence than as many independent ones.
class AlarmTally {
 public:
  /// A silence that makes a false alarm with this chance. Silences that overlap are one event.
  /// Times count from the record's beginning. REQUIRES: silences come in the order of their ends.
  void add(Duration from, Duration to, double chance = 1);

  [[nodiscard]] double alarms() const { return alarms_; }
  /// The overdispersion: how many alarms count as one independent alarm; at least 1.
  [[nodiscard]] double lump(const WatchedDays& days) const;
  /// Whether some days or weeks have more alarms than chance explains (at a level of 0.1 %).
  [[nodiscard]] bool has_bad_days(const WatchedDays& days) const;
  /// The alarms of each day that has any.
  [[nodiscard]] const std::map<std::int64_t, double>& by_day() const { return by_day_; }
  /// The count, if each of these alarms is surely false.
  [[nodiscard]] Count count(const WatchedDays& days) const;
  /// The same for a sequential test, which checks again and again and stops at the first proof. The
  /// upper end is higher, so that fewer than 5 % of such proofs are wrong even if the true rate is
  /// at the limit.
  [[nodiscard]] Count count_at_any_look(const WatchedDays& days) const;

 private:
  double alarms_ = 0, squares_ = 0, in_event_ = 0;
  Duration event_until_{INT64_MIN};
  std::map<std::int64_t, double> by_day_;
};

/// The standard of evidence that a count must meet.
enum class Bar : std::uint8_t {
  /// A promise for the future: the upper end of the interval is within the limit.
  proof,
  /// A report on the past, as `check` gives it: the count itself is within a limit that allows at
  /// least one false alarm.
  count
};

/// `allowed`: the false alarms that the limit allows in the record. The limit is `missed` if the
/// interval lies above it. It is `beyond_evidence` if even a record without an alarm could not
/// clear the bar, or if the record cannot show all false alarms. Else it is `met` or `undecided`.
Verdict hold(const Count& count, double allowed, Bar bar);

/// A Count from a bare number. Its alarms are assumed to be independent.
Count plain_count(std::int64_t alarms);

}  // namespace flatline::conclusion
