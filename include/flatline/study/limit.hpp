#pragma once
// A count of false alarms, held against a limit. `tune`, `check`, `bound` and `watch` share this
// rule.

#include <cstdint>
#include <map>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/qos/intervals.hpp"
#include "flatline/report/asked.hpp"

namespace flatline::study {

/// The false alarms of one setting in a record. A silence that outlasts the setting only by chance
/// counts with that chance, so the numbers need not be whole.
struct Count {
  double least = 0;     ///< These are sure.
  double expected = 0;  ///< With the false alarms whose length is not known.
  double most = 0;      ///< With the alarms that may be false: open ones, and of unknown fate.
  /// Of the true mean for so long a record, 95 %. Alarms that come together widen the interval.
  qos::Bounds bounds{};
  /// The record cannot show all false alarms of so quick a setting: `bounds.hi` bounds nothing.
  bool may_be_more = false;
};

/// How much was watched on each day of a record. Times count from the record's beginning.
class WatchedDays {
 public:
  /// So many nodes were watched in this time. A negative number takes them out again.
  void add(Duration from, Duration to, double nodes = 1);
  [[nodiscard]] const std::vector<double>& node_seconds() const { return node_seconds_; }

 private:
  std::vector<double> node_seconds_;
};

/// False alarms as they came. Alarms that come together are less evidence than as many that come
/// alone, and so are alarms that crowd into bad days or weeks.
class AlarmTally {
 public:
  /// A silence that makes a false alarm with this chance. Silences that overlap are one event.
  /// Times count from the record's beginning. REQUIRES: silences come in the order of their ends.
  void add(Duration from, Duration to, double chance = 1);

  [[nodiscard]] double alarms() const { return alarms_; }
  /// So many alarms tell as much as one that comes alone; at least 1.
  [[nodiscard]] double lump(const WatchedDays& days) const;
  /// Whether some days or weeks have more alarms than chance explains (at a level of 0.1 %).
  [[nodiscard]] bool has_bad_days(const WatchedDays& days) const;
  /// The alarms of each day that has any.
  [[nodiscard]] const std::map<std::int64_t, double>& by_day() const { return by_day_; }
  /// The count, if each of these alarms is surely false.
  [[nodiscard]] Count count(const WatchedDays& days) const;
  /// The same for somebody who looks again and again, and stops at the first proof. Its upper end
  /// is higher, so that fewer than 5 % of such proofs are wrong even if the truth is at the limit.
  [[nodiscard]] Count count_at_any_look(const WatchedDays& days) const;

 private:
  double alarms_ = 0, squares_ = 0, in_event_ = 0;
  Duration event_until_{INT64_MIN};
  std::map<std::int64_t, double> by_day_;
};

/// What a count has to clear.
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
report::Standing hold(const Count& count, double allowed, Bar bar);

/// A count of which nothing else is known: its alarms are taken for independent ones.
Count plain_count(std::int64_t alarms);

}  // namespace flatline::study
