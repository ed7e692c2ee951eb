#pragma once
// Counts alarms that are too regular for chance. A longer wait may only postpone such an alarm, so
// an alarm that the wait would outlast stays in Count::most, but not in Count::least.

#include <algorithm>

#include "recordings/record.hpp"

namespace flatline::study {

/// `record` may be null.
inline bool has_regular_alarms(const Record* record) {
  return record != nullptr && record->kind() == trace::Kind::alarms &&
         std::ranges::any_of(record->observed().alarms().alarms, &trace::Alarm::may_remain);
}

/// Whether the alarms come as those of a timer do: at a fixed age, or at a period of a few waits. A
/// longer wait would only stretch that cycle.
bool points_to_timer(const trace::AlarmLog& log, double wait_s);

/// `regular_ones_stay` says whether such alarms are in Count::expected.
conclusion::Count count_beyond(const trace::AlarmLog& log, Duration spared, bool regular_ones_stay);

}  // namespace flatline::study
