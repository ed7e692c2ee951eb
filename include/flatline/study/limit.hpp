#pragma once
// A count of false alarms, held against a limit. `tune`, `check`, `bound` and `watch` share this
// rule.

#include <cstdint>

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
/// clear the bar.
report::Standing hold(const Count& count, double allowed, Bar bar);

/// A count of which nothing else is known: its alarms are taken for independent ones.
Count plain_count(std::int64_t alarms);

}  // namespace flatline::study
